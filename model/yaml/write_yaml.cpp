#include "yaml/write_yaml.h"

#include "base/strings.h"
#include "yaml/emitter.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <utility>

namespace maqueta::manifest {

using base::Json;

namespace {

bool isAsciiDigit(char c) {
    return base::isDigit(c);
}

// Beyond ASCII, what takes four bytes (mostly pictures) counts as a sign, the rest as letters.
bool isLetter(char c) {
    const auto byte = static_cast<unsigned char>(c);
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (byte > 0x7f && byte < 0xf0);
}

struct Digits {
    std::uint64_t value;
    std::size_t end;
};

Digits digitsAt(std::string_view text, std::size_t at, bool afterDigits) {
    Digits out{afterDigits ? 1U : 0U, at};
    for (; out.end < text.size() && isAsciiDigit(text[out.end]); ++out.end)
        out.value = out.value * 10 + static_cast<std::uint64_t>(text[out.end] - '0');
    return out;
}

// The natural order of kubectl's YAML: signs, then numbers by their value, then letters.
bool comesBefore(std::string_view a, std::string_view b) {
    const auto [x, y] = std::mismatch(a.begin(), a.end(), b.begin(), b.end());
    const auto i = static_cast<std::size_t>(x - a.begin());
    if (x == a.end() || y == b.end()) return a.size() < b.size();
    const bool letters = isLetter(*x) || isLetter(*y);
    if (isLetter(*x) && isLetter(*y))
        return static_cast<unsigned char>(*x) < static_cast<unsigned char>(*y);
    if (letters) {
        // Signs and numbers come before letters, but a number that ends before one that goes on.
        const bool goesOn =
            i > 0 && isAsciiDigit(a[i - 1]) && (isAsciiDigit(*x) || isAsciiDigit(*y));
        return goesOn ? isLetter(*x) : isLetter(*y);
    }
    // A zero inside a number is a digit of it, one at its start is not.
    bool inNumber = false;
    if (*x == '0' || *y == '0')
        for (std::size_t j = i; j > 0 && isAsciiDigit(a[j - 1]) && !inNumber; --j)
            inNumber = a[j - 1] != '0';
    const Digits p = digitsAt(a, i, inNumber);
    const Digits q = digitsAt(b, i, inNumber);
    if (p.value != q.value) return p.value < q.value;
    if (p.end != q.end) return p.end < q.end;
    return static_cast<unsigned char>(*x) < static_cast<unsigned char>(*y);
}

// As Go writes a float64 with %g: whole numbers of 64 bits whole, exponents from 1e-05 and 1e+06
// on.
std::string numberText(double value) {
    constexpr double limit = 9007199254740992.0; // 2^53
    if (value == std::trunc(value) && std::abs(value) < limit)
        return std::to_string(static_cast<std::int64_t>(value));
    std::array<char, 64> buffer;
    const auto write = [&](std::chars_format format) {
        const auto end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, format);
        return std::string(buffer.data(), end.ptr);
    };
    const std::string scientific = write(std::chars_format::scientific);
    const int exponent = std::atoi(scientific.c_str() + scientific.find('e') + 1);
    return exponent < -4 || exponent >= 6 ? scientific : write(std::chars_format::fixed);
}

} // namespace

std::size_t rankOfKey(std::string_view key) {
    // clang-format off
    static constexpr std::string_view first[] = {
        "apiVersion", "kind", "metadata", "name", "namespace", "labels", "annotations", "type",
        "schedule", "serviceName", "replicas", "scaleTargetRef", "minReplicas", "maxReplicas",
        "clusterIP", "selector", "podSelector", "policyTypes", "matchLabels", "strategy",
        "template", "ingressClassName", "host", "path", "pathType", "key", "operator", "image",
        "imagePullPolicy", "command", "args", "from", "to", "ports", "port", "containerPort",
        "targetPort", "nodePort", "protocol", "env", "envFrom", "value", "requests", "limits",
        "accessModes", "resources", "httpGet", "tcpSocket", "exec", "grpc", "startupProbe",
        "readinessProbe", "livenessProbe", "mountPath", "initContainers", "containers", "ingress",
        "spec", "data"};
    // clang-format on
    return static_cast<std::size_t>(std::ranges::find(first, key) - std::begin(first));
}

namespace {

// The keys of these maps are people's own, and mean nothing to the API.
bool hasOwnKeys(std::string_view key) {
    return key == "labels" || key == "annotations" || key == "matchLabels" || key == "data" ||
           key == "stringData" || key == "nodeSelector";
}

void emitTree(const Json& json, bool asPeopleDo, YamlEmitter& out);

void emitMap(const Json::object_t& map, bool asPeopleDo, YamlEmitter& out) {
    std::vector<const Json::object_t::value_type*> members;
    for (const auto& member : map) members.push_back(&member);
    std::stable_sort(members.begin(), members.end(), [&](const auto* a, const auto* b) {
        if (asPeopleDo && rankOfKey(a->first) != rankOfKey(b->first))
            return rankOfKey(a->first) < rankOfKey(b->first);
        return comesBefore(a->first, b->first);
    });

    out.beginMap();
    for (const auto* member : members) {
        out.scalar(member->first, styleOf(member->first, true));
        emitTree(member->second, asPeopleDo && !hasOwnKeys(member->first), out);
    }
    out.endMap();
}

void emitTree(const Json& json, bool asPeopleDo, YamlEmitter& out) {
    if (json.is_object()) return emitMap(json.get_ref<const Json::object_t&>(), asPeopleDo, out);
    if (const auto* text = json.get_ptr<const std::string*>())
        return out.scalar(*text, styleOf(*text, false));
    if (!json.is_array())
        return out.scalar(json.is_number_float() ? numberText(json.get<double>()) : json.dump(),
                          YAML_PLAIN_SCALAR_STYLE);

    out.beginList();
    for (const Json& item : json) emitTree(item, asPeopleDo, out);
    out.endList();
}

std::string documentText(const Json& json, bool asPeopleDo) {
    YamlEmitter out(true);
    emitTree(json, asPeopleDo, out);
    return out.finish();
}

} // namespace

std::string writeYaml(const Json& json) {
    return documentText(json, false);
}

std::string writeManifest(const Json& manifest) {
    return documentText(manifest, true);
}

std::string writeYaml(const std::vector<Json>& documents) {
    std::string out;
    for (const Json& document : documents) {
        if (!out.empty()) out += "---\n";
        out += writeYaml(document);
    }
    return out;
}

} // namespace maqueta::manifest
