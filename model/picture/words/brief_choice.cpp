#include "picture/words/brief_choice.h"

#include "base/strings.h"

namespace maqueta::cluster {

std::vector<base::Sentence> waysToSay(const NodeChoice& choice) {
    using enum NodeChoice::Rank;
    const base::SentenceFields& fields = choice.reason.fields;

    // A reason can do without the name of the workload, which the caption has.
    std::vector<base::Sentence> ways{choice.reason};
    if (choice.rank != RuledOut && base::contains(choice.reason.pattern, "{name}"))
        ways.push_back({!base::contains(choice.reason.pattern, "{n}")
                            ? MAQUETA_TEXT("Choice", "had fewer copies")
                            : MAQUETA_TEXT("Choice", "has {n} {n|copy|copies}"),
                        fields});

    ways.push_back({choice.rank == Best       ? MAQUETA_TEXT("Choice", "picked")
                    : choice.rank == RuledOut ? MAQUETA_TEXT("Choice", "unfit")
                                              : MAQUETA_TEXT("Choice", "loses")});
    return ways;
}

} // namespace maqueta::cluster
