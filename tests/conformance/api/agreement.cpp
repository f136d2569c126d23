#include "conformance/api/agreement.h"

#include "api/codec/parts.h"

#include <algorithm>
#include <cstdio>
#include <istream>
#include <set>

namespace maqueta::tests {
namespace {

using base::Json;

// The sample in tests/data is held to just what it reaches. Other seeds scatter around that.
constexpr std::string_view storiesOfSample = "s102-";
struct Bound {
    const char* measure;
    int permilleOfSample;
    int permilleOfAll;
    int permilleOfVerb;
};
constexpr Bound bounds[] = {{"verdict", 996, 990, 900},
                            {"code", 1000, 990, 900},
                            {"places", 1000, 990, 900},
                            {"object", 995, 975, 850},
                            {"managers", 996, 985, 900}};

std::string toldBriefly(int code, const Json& body) {
    std::string message = api::codec::textAt(body, "message").str().substr(0, 400);
    std::replace(message.begin(), message.end(), '\n', ' ');
    return std::to_string(code) + " " + message;
}

Json placesIn(const Json& refusal) {
    std::set<std::string> places;
    for (const Json& cause : api::codec::at(api::codec::at(refusal, "details"), "causes"))
        places.insert(api::codec::textAt(cause, "field").str());
    return places;
}

// The real server sorts managers by their times, so they are compared by their names.
Json takeManagers(Json& object) {
    Json managers = Json::object();
    if (!api::codec::at(object, "metadata").contains("managedFields")) return managers;
    for (const Json& entry : object["metadata"]["managedFields"]) {
        const std::string name = entry.value("manager", "");
        if (name == "kube-apiserver" || name.starts_with("api-priority-and-fairness")) continue;
        managers[name + "/" + entry.value("operation", "") + "/" + entry.value("subresource", "")] =
            entry;
    }
    object["metadata"].erase("managedFields");
    return managers;
}

// Controllers inside the real server write the status of these kinds at moments of their own.
void forgetWhatSettles(Json& object) {
    const base::Text kind = api::codec::textAt(object, "kind");
    if (kind == "CustomResourceDefinition" || kind == "APIService" || kind == "FlowSchema")
        object.erase("status");
}

} // namespace

void ApiAgreement::replay(std::istream& rows) {
    ApiRecording recording;
    for (std::string line; std::getline(rows, line);) {
        Json row = Json::parse(line);
        // The recorder's user has a uid, which the model's administrator lacks.
        row["request"]["headers"].update({{"Impersonate-User", "kubernetes-admin"},
                                          {"Impersonate-Uid", "1"},
                                          {"Impersonate-Group", "system:masters"}});
        const app::HttpResponse response = recording.answer(row);
        if (!row.contains("verb")) continue;
        onlySample_ = onlySample_ && row.value("story", "").starts_with(storiesOfSample);
        const bool applies = row["request"]["contentType"] == "application/apply-patch+yaml";
        if (row["story"] == partedStory_ || (applies && row["story"] == storyOfOtherManagers_))
            ++leftOut_;
        else
            compare(row, response);
    }
}

void ApiAgreement::compare(const Json& row, const app::HttpResponse& response) {
    const int code = row["response"]["code"];
    Json real = row["response"]["body"];
    Json ours = Json::parse(response.body, nullptr, false);
    const std::string both =
        "recorded " + toldBriefly(code, real) + "; here " + toldBriefly(response.status, ours);
    const bool dry = row["request"]["path"].get<std::string>().ends_with("dryRun=All");
    const bool taken = code < 300;
    bool same = count(row, Verdict, taken == (response.status < 300) ? "" : both);
    if (same) count(row, Code, code == response.status ? "" : both);
    if (same && taken) {
        const Json realManagers = takeManagers(real), ourManagers = takeManagers(ours);
        forgetWhatSettles(real);
        forgetWhatSettles(ours);
        same = count(row, Object, Placeholders().difference(real, ours));
        if (same && row["story"] != storyOfOtherManagers_ &&
            !count(row, Managers, Placeholders().difference(realManagers, ourManagers)) && !dry)
            storyOfOtherManagers_ = row["story"];
    } else if (code == response.status && (code == 422 || code == 409)) {
        const Json wanted = placesIn(real), got = placesIn(ours);
        count(row, Places, wanted == got ? "" : wanted.dump() + " and " + got.dump() + ": " + both);
    }
    if (!same && !dry) partedStory_ = row["story"];
}

bool ApiAgreement::count(const Json& row, Measure measure, const std::string& difference) {
    const std::string verb = row["verb"];
    for (const std::string& name : {verb, std::string("(all)")}) {
        Share& share = byVerb_[name][measure];
        ++share.tried;
        if (difference.empty()) ++share.equal;
    }
    if (!difference.empty())
        std::printf("%s %s %s %s [%s]: %s\n", row.value("id", "").c_str(),
                    row.value("about", "").c_str(), verb.c_str(), bounds[measure].measure,
                    row.value("what", "").c_str(), difference.c_str());
    return difference.empty();
}

bool ApiAgreement::report() const {
    bool reached = !byVerb_.empty();
    std::printf("\n%-16s", "");
    for (const Bound& bound : bounds) std::printf("%18s", bound.measure);
    for (const auto& [verb, shares] : byVerb_) {
        std::printf("\n%-16s", verb.c_str());
        for (std::size_t i = 0; i < shares.size(); ++i) {
            const auto [equal, tried] = shares[i];
            const int ofAll = onlySample_ ? bounds[i].permilleOfSample : bounds[i].permilleOfAll;
            const int least = verb == "(all)" ? ofAll : bounds[i].permilleOfVerb;
            // Among a few requests, one difference says little.
            const bool low = equal * 1000 < tried * least && tried - equal > 1;
            reached = reached && !low;
            std::printf("%c%5.1f %% of %6d", low ? '!' : ' ',
                        tried == 0 ? 100.0 : 100.0 * equal / tried, tried);
        }
    }
    std::printf("\n%d requests came after a stored difference and were not compared.\n", leftOut_);
    if (!reached) std::puts("A share with a ! is below its bound, or nothing was compared.");
    return reached;
}

} // namespace maqueta::tests
