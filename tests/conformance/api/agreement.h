// Counts how often the model answers random requests as the real API server did. The rows come
// from conformance/real/api_agreement.py, which also says what a story is.
//
// Compared are the verdict, the HTTP code, the fields that a 422 or a conflict names, the returned
// object and its managedFields. The model's controllers are held. Once the two servers have stored
// different objects, later requests about that object are counted apart. Not compared: the wording
// of refusals, CEL, the deprecated volume drivers, and the status of CustomResourceDefinitions,
// APIServices and FlowSchemas.
#pragma once

#include "conformance/api/recording.h"

#include <array>
#include <map>
#include <string>

namespace maqueta::tests {

class ApiAgreement {
public:
    // Sends the rows of one file to a fresh cluster, and prints each difference.
    void replay(std::istream& rows);
    // Prints the shares of each verb. Returns whether all reach their bounds.
    bool report() const;

private:
    enum Measure : std::uint8_t { Verdict, Code, Places, Object, Managers, MeasureCount };
    struct Share {
        int equal = 0;
        int tried = 0;
    };
    using Shares = std::array<Share, MeasureCount>;

    void compare(const base::Json& row, const app::HttpResponse& response);
    // Returns whether `difference` is empty.
    bool count(const base::Json& row, Measure measure, const std::string& difference);

    std::map<std::string, Shares> byVerb_;
    // Once the two servers have stored different objects, the rest of that story says nothing.
    std::string partedStory_;
    std::string storyOfOtherManagers_; // Its plain writes can still be compared.
    bool onlySample_ = true;
    int leftOut_ = 0;
};

} // namespace maqueta::tests
