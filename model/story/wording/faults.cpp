#include "story/wording/faults.h"

#include "story/words.h"

#include <algorithm>

namespace maqueta::story {

using base::Sentence;
using cluster::Picture;

namespace {

Sentence causeAndAdviceOf(const cluster::FaultPicture& mistake) {
    return Sentence{MAQUETA_TEXT("Story", "The cause: {why}."), {}, {{"why", mistake.says}}} +
           mistake.advice;
}

} // namespace

Sentence firstFault(const Picture& now) {
    if (now.faults.empty()) return {};

    const cluster::FaultPicture& fault = now.faults.back();
    if (now.faults.size() > 1)
        return {MAQUETA_TEXT("Story", "{n} faults are left. One of them: {fault}."),
                {number("n", now.faults.size())},
                {{"fault", fault.isCut() ? Sentence{MAQUETA_TEXT("Story", "the network is split")}
                                         : fault.says}}};
    if (fault.isCut()) return {MAQUETA_TEXT("Story", "The network is still split.")};
    if (!fault.advice.empty()) return causeAndAdviceOf(fault);
    return {MAQUETA_TEXT("Story", "This is still broken: {fault}."), {}, {{"fault", fault.says}}};
}

Sentence mistakeBehind(const Verdict& verdict, const Picture& now) {
    using enum Finding;
    const bool isOfMachines = (verdict.finding >= Split && verdict.finding <= CannotJoin) ||
                              verdict.finding == MemberDown || verdict.finding == NodeSilent ||
                              verdict.finding == DnsLost;
    const auto mistake =
        std::ranges::find_if(now.faults, [](const auto& fault) { return !fault.advice.empty(); });
    if (!isOfMachines || mistake == now.faults.end()) return {};

    return causeAndAdviceOf(*mistake);
}

} // namespace maqueta::story
