#include "lessons/reader.h"

#include <algorithm>
#include <cmath>

namespace maqueta::lessons {

using base::Fields;
using base::Json;

void Reader::take(Fields& f) {
    f.nothingElse();
    if (!error_ && f.error()) error_ = f.error();
}

void Reader::object(Fields& f, const char* name, const std::function<void(Fields&)>& read) {
    const Json* value = f.find(name);
    if (!value) return;
    Fields inner(*value, base::within(f.place(), "{value}", name));
    read(inner);
    take(inner);
}

void Reader::each(Fields& f, const char* name, std::size_t most,
                  const std::function<void(Fields&)>& read) {
    const Json* list = f.find(name);
    if (!list) return;
    if (!list->is_array())
        return f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is not a list"), name));
    if (list->size() > most)
        return f.fail({MAQUETA_TEXT("Refusals", "{name} may have {most} entries at most"),
                       {{"name", name}, {"most", std::to_string(most)}}});
    for (std::size_t i = 0; i < list->size(); ++i) {
        const std::string place = std::string(name).append(" ").append(std::to_string(i + 1));
        Fields item((*list)[i], base::within(f.place(), "{value}", place));
        read(item);
        take(item);
    }
}

Words Reader::words(Fields& f, const char* name) {
    Words out;
    if (const Json* value = f.find(name); value && value->is_string())
        out.en = value->get<std::string>();
    else
        object(f, name, [&](Fields& w) { out = {w.text("en"), w.text("es")}; });
    constexpr std::size_t longestText = 4000;
    if (std::max(out.en.size(), out.es.size()) > longestText)
        f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is longer than 4,000 bytes"), name));
    return out;
}

Words Reader::needWords(Fields& f, const char* name) {
    Words out = words(f, name);
    if (out.empty()) f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), name));
    return out;
}

sim::Duration Reader::milliseconds(Fields& f, const char* name) {
    // A recording keeps the very moment of an act, so there may be a fraction.
    const Json* value = f.find(name);
    const double most = longestLesson.seconds() * 1000;
    if (value && value->is_number_float() && *value >= 0 && *value <= most)
        return sim::nanoseconds(std::llround(value->get<double>() * 1e6));
    return sim::milliseconds(f.number(name, 0, 0, std::llround(most)));
}

Timing Reader::timing(Fields& f) {
    return {f.text("after"), milliseconds(f, "afterMs")};
}

std::vector<ScriptAct> Reader::acts(Fields& f, const char* name) {
    std::vector<ScriptAct> out;
    each(f, name, mostActs, [&](Fields& a) {
        const Json* what = a.find("do");
        if (!what) a.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "do"));
        out.push_back({timing(a), what ? *what : Json()});
    });
    return out;
}

std::vector<ScriptAct> Reader::timedActs(Fields& f, const char* name) {
    std::vector<ScriptAct> out = acts(f, name);
    for (const ScriptAct& act : out)
        if (!act.at.beat.empty())
            f.fail(Fields::about(MAQUETA_TEXT("Refusals", "there is no field called \"{name}\""),
                                 "after"));
    std::stable_sort(out.begin(), out.end(), [](const ScriptAct& a, const ScriptAct& b) {
        return a.at.after < b.at.after;
    });
    return out;
}

base::Status checkFormatNumber(Fields& f, int newest) {
    const std::int64_t format = f.number("format", 1, 1, INT32_MAX);
    if (format <= newest) return {};
    return base::refusal(
        {MAQUETA_TEXT("Refusals", "it is of format {version}, and this program reads up to "
                                  "{most}: open it with a newer Maqueta"),
         {{"version", std::to_string(format)}, {"most", std::to_string(newest)}}});
}

} // namespace maqueta::lessons
