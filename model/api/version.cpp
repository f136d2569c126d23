#include "api/version.h"

#include "base/check.h"
#include "base/json.h"
#include "base/strings.h"

#include <algorithm>
#include <array>
#include <charconv>

namespace maqueta::api {
namespace {

// One for each minor version, from the oldest on (cmd/kubeadm/app/constants/constants.go).
constexpr std::array<Release, 5> releases{{{"v1.32.13", "3.5.16", "v1.11.3"},
                                           {"v1.33.4", "3.5.21", "v1.12.0"},
                                           {"v1.34.3", "3.6.5", "v1.12.1"},
                                           {"v1.35.4", "3.6.6", "v1.13.1"},
                                           {"v1.36.4", "3.6.8", "v1.14.2"}}};
static_assert(releases.size() == newestVersion.minor - oldestVersion.minor + 1);

struct FeatureRow {
    std::string_view name;
    Feature feature;
    Version first;
};
constexpr FeatureRow featureRows[] = {
#define MAQUETA_ROW(name, minor) {#name, Feature::name, {minor}},
    MAQUETA_FEATURES(MAQUETA_ROW)
#undef MAQUETA_ROW
};

} // namespace

bool Version::has(Feature feature) const {
    return *this >= firstWith(feature);
}

std::string Version::text() const {
    return "1." + std::to_string(minor);
}

const Release& Version::release() const {
    MAQUETA_CHECK(*this >= oldestVersion && *this <= newestVersion);
    return releases[static_cast<std::size_t>(minor - oldestVersion.minor)];
}

std::vector<Version> allVersions() {
    std::vector<Version> all;
    for (Version version = oldestVersion; version <= newestVersion; ++version.minor)
        all.push_back(version);
    return all;
}

Version nearestVersion(Version any) {
    return std::clamp(any, oldestVersion, newestVersion);
}

Version firstWith(Feature feature) {
    return featureRows[static_cast<std::size_t>(feature)].first;
}

std::optional<Feature> featureNamed(std::string_view name) {
    const FeatureRow* row = base::findBy(featureRows, &FeatureRow::name, name);
    return row ? std::optional(row->feature) : std::nullopt;
}

std::optional<Version> versionIn(std::string_view text) {
    if (text.starts_with('v')) text.remove_prefix(1);
    if (!text.starts_with("1.")) return std::nullopt;
    Version version;
    const char* const end = text.data() + text.size();
    const auto [next, error] = std::from_chars(text.data() + 2, end, version.minor);
    const bool whole = next == end || base::contains(".+-", *next);
    return error == std::errc() && whole ? std::optional(version) : std::nullopt;
}

base::Result<Version> chosenVersion(std::string_view text) {
    const auto version = versionIn(base::trimmed(text));
    if (version && *version == nearestVersion(*version)) return *version;
    return base::refusal(
        {MAQUETA_TEXT("Refusals",
                      "Maqueta simulates Kubernetes {oldest} to {newest}, not {version}"),
         {{"oldest", oldestVersion.text()},
          {"newest", newestVersion.text()},
          {"version", '"' + base::excerpt(text) + '"'}}});
}

base::Sentence adviceToChoose(Version version) {
    return {MAQUETA_TEXT("Refusals",
                         "Kubernetes {version} accepts it: start again with "
                         "--kubernetes-version {version}, or with that version in File > New"),
            {{"version", version.text()}}};
}

base::Sentence withAdviceToChoose(Version version, base::Sentence why) {
    return {"{why} ({advice})", {}, {{"why", std::move(why)}, {"advice", adviceToChoose(version)}}};
}

} // namespace maqueta::api
