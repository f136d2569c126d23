#include "lessons/lesson_code.h"

#include "base/strings.h"
#include "code/command.h"
#include "code/get_table.h"
#include "code/manifest_panel.h"
#include "code/secrets.h"
#include "machines/containers/places.h"
#include "machines/containers/sessions.h"
#include "manifest/as_manifest.h"

#include <algorithm>

namespace maqueta::lessons {
namespace {

// A slide has 18 px for code, and the diagram needs the rest of it.
constexpr std::size_t leastManifestColumns = 22, usualManifestColumns = 30,
                      mostManifestColumns = 44, mostCommandLines = 6;

// Splits "object Service default/web = a label" into its words, and the last at its slash.
api::ObjectId objectOfPart(std::string_view part) {
    const auto words = base::wordsOf(part.substr(0, part.find(" = ")));
    if (words.size() < 2) return {};

    const auto [ns, name] = base::cut(words.back(), '/');
    const std::string kind(words.size() > 2 ? words[1] : words[0] == "machine" ? "node" : words[0]);
    return {kind, std::string(name.empty() ? "" : ns), std::string(name.empty() ? ns : name)};
}

const api::Object* objectIn(const api::ClusterView& cluster, const api::ObjectId& id) {
    if (const api::Kind kind = api::findKindByWord(id.kind); kind != api::Kind::Other)
        return cluster.get(kind, id.ns, id.name);

    for (const api::Object* object : cluster.everything())
        if (const api::ObjectId its = api::idOf(*object);
            its.kind == base::cut(id.kind, '.').first && its.ns == id.ns && its.name == id.name)
            return object;
    return nullptr;
}

// A step that tells of a request shows the manifest that is being sent. Null if there is none.
base::Json manifestOnceStored(const std::string& part, cluster::World world) {
    constexpr sim::Duration longestRequest = sim::seconds(1);
    cluster::BlindObserver nobody;
    for (const sim::Time end = world.now() + longestRequest;
         world.personBusy() && world.now() < end;)
        world.runUntil(world.now() + sim::milliseconds(5), nobody);

    const api::ClusterView cluster(world.storeRoot());
    const api::Object* object = objectIn(cluster, objectOfPart(part));
    return object ? manifest::asManifest(*object) : base::Json();
}

const shell::Session* sessionOfLine(const cluster::WriteToContainer& typed,
                                    const cluster::World& world) {
    const shell::Sandbox* sandbox = cluster::findPod(world, typed.ns, typed.pod).sandbox;
    return sandbox ? sandbox->session(cluster::sessionIdOf(typed.session)) : nullptr;
}

// Drops colours and other control sequences, and turns tabs into spaces.
std::string printableLine(std::string_view line) {
    constexpr std::size_t tab = 8;
    std::string plain;
    bool isEscaped = false;
    for (const char c : line) {
        if (isEscaped || c == '\x1b')
            isEscaped = !base::isLetter(c);
        else if (c == '\t')
            plain.append(tab - plain.size() % tab, ' ');
        else if (static_cast<unsigned char>(c) >= ' ')
            plain += c;
    }
    return base::validUtf8(plain);
}

// The next prompt follows output that has no line's end. It is known if it equals the one before.
std::string outputSince(const shell::Session* session, std::uint64_t offset,
                        const std::string& prompt) {
    if (!session) return {};

    std::string printed;
    for (const shell::Printed& each : session->output.since(offset))
        if (each.channel != shell::Channel::Echo) printed += each.bytes;

    const bool isPromptKnown = !prompt.empty() && printed.ends_with(prompt);
    return printed.substr(0,
                          isPromptKnown ? printed.size() - prompt.size() : printed.rfind('\n') + 1);
}

std::string promptOf(const shell::Session& session) {
    const std::string text = session.output.text();
    return text.substr(text.rfind('\n') + 1);
}

// A row is marked if the step points at something that it names.
void markRows(code::Panel& panel, const std::vector<std::string>& eye) {
    for (std::size_t i = 0; i < panel.lines.size(); ++i) {
        const std::vector<std::string_view> words = base::wordsOf(panel.lines[i], " /");
        const auto isNamed = [&](const std::string& part) {
            return base::isAmong(objectOfPart(part).name, words);
        };
        if (std::ranges::any_of(eye, isNamed)) panel.marked.push_back(i);
    }
}

std::size_t columnsFor(const code::Panel& manifest) {
    std::size_t columns = leastManifestColumns;
    for (std::size_t i = 0; i < manifest.lines.size(); ++i) {
        const bool isMarked = std::ranges::binary_search(manifest.marked, i);
        columns =
            std::max(columns, std::min(std::size_t(base::characters(manifest.lines[i])),
                                       isMarked ? mostManifestColumns : usualManifestColumns));
    }
    return columns;
}

} // namespace

// The steps before the first one with a manifest have its room, so they show it, too.
LessonCode::LessonCode(const Lesson& lesson) : lesson_(lesson), subject_(lesson.subject) {
    if (!lesson.keepsManifest) return;

    cluster::Subject subject = subject_;
    for (const ScriptBeat& beat : lesson.beats) {
        subject = beat.subject.value_or(subject);
        if (!beat.code.manifest.empty()) manifests_.try_emplace(subject, beat.code.manifest);
    }
}

void LessonCode::note(const cluster::Intervention& act, const cluster::World& world) {
    const std::string line = code::typedLineOf(act);
    const bool isInSession = line.empty() && cluster::continuesSession(act);
    const bool replacesSession = std::holds_alternative<cluster::ExecInContainer>(act);
    if (cluster::followsTypedLine(act) || (isInSession && !replacesSession)) return;

    readOutput(world);
    if (isInSession) return;

    if (!line.empty()) {
        const auto& typed = std::get<cluster::WriteToContainer>(act);
        const shell::Session* session = sessionOfLine(typed, world);
        typed_.push_back(
            {line, typed, session ? session->output.end() : 0, session ? promptOf(*session) : ""});
    }

    // How an exercise was prepared would give its solution away.
    if (lesson_.exercise || line == "clear") return;
    command_ = line.empty() ? code::commandOf(act, world.storeRoot()) : line;
    isCommandShown_ = false;
}

void LessonCode::beginStep(const ScriptBeat& script) {
    const cluster::Subject before = std::exchange(subject_, script.subject.value_or(subject_));
    if (before != subject_ && isCommandShown_) command_.clear();
    if (!lesson_.keepsManifest) manifests_.clear();
    typedBefore_.push_back(typed_.size());
}

void LessonCode::readOutput(const cluster::World& world) {
    if (typed_.empty() || typed_.back().panel) return;

    TypedLine& typed = typed_.back();
    const api::ClusterView cluster(world.storeRoot());
    const std::string printed = code::withMaskedValues(
        outputSince(sessionOfLine(typed.act, world), typed.offset, typed.prompt), cluster);

    typed.panel = {.title = printableLine(code::withMaskedValues(typed.line, cluster))};
    for (const std::string_view line : base::wordsOf(printed, "\r\n"))
        typed.panel->lines.push_back(printableLine(line));
}

// Returns the last such line that was typed before the step, or else the first after it.
const LessonCode::TypedLine* LessonCode::typedFor(std::size_t step, const std::string& line) const {
    const TypedLine* found = nullptr;
    for (std::size_t i = 0; i < typed_.size(); ++i)
        if (typed_[i].line == line && (!found || i < typedBefore_[step])) found = &typed_[i];
    return found;
}

base::Result<code::Code> LessonCode::ofStep(const StepCode& wish, const cluster::World& world) {
    if (!wish.command.empty()) command_ = wish.command;
    isCommandShown_ = true;
    if (!typedBefore_.empty()) typedBefore_.back() = typed_.size();

    code::Code code{.command = {command_}};
    if (auto table = code::tableOf(command_, world.storeRoot(), world.now()))
        code.command.lines = *std::move(table);

    if (!wish.manifest.empty()) manifests_[subject_] = wish.manifest;
    if (!manifests_.contains(subject_)) return code;

    const base::Json manifest = manifestOnceStored(manifests_[subject_], world);
    if (manifest.is_null() && wish.manifest.empty()) return code;
    if (manifest.is_null())
        return base::refusal({MAQUETA_TEXT("Refusals", "the cluster has no \"{name}\" then"),
                              {{"name", wish.manifest}}});

    auto panel = code::manifestPanel(manifest, wish.marks);
    if (!panel) return panel.error();
    code.manifest = *std::move(panel);
    return code;
}

void LessonCode::finish(Performance& performance, const cluster::World& world) {
    readOutput(world);
    for (std::size_t i = 0; i < performance.beats.size(); ++i) {
        code::Panel& command = performance.beats[i].code.command;
        if (const TypedLine* typed = typedFor(i, command.title); typed && command.lines.empty())
            command = typed->panel.value_or(command);
        markRows(command, performance.beats[i].eye);
    }
    reserveRoom(performance);
}

void LessonCode::reserveRoom(Performance& performance) const {
    std::vector<std::pair<cluster::Subject, code::Code*>> steps{
        {lesson_.subject, &performance.introCode}};
    for (std::size_t i = 0; i < performance.beats.size(); ++i)
        steps.emplace_back(lesson_.beats[i].subject.value_or(steps.back().first),
                           &performance.beats[i].code);

    // Until its object exists, a manifest is shown as it will be sent.
    for (std::size_t i = steps.size() - 1; i-- > 0;)
        if (code::Panel& manifest = steps[i].second->manifest;
            lesson_.keepsManifest && manifest.empty() && steps[i].first == steps[i + 1].first) {
            manifest = steps[i + 1].second->manifest;
            manifest.marked.clear();
        }

    std::map<cluster::Subject, code::Room> rooms;
    for (const auto& [subject, code] : steps) {
        auto& [columns, lines] = rooms[subject];
        if (!code->manifest.empty()) columns = std::max(columns, columnsFor(code->manifest));
        if (!code->command.empty())
            lines = std::max(lines, std::min(1 + code->command.lines.size(), mostCommandLines));
    }
    for (const auto& [subject, code] : steps) {
        code->room = rooms[subject];
        if (!lesson_.keepsManifest && code->manifest.empty()) code->room.manifestColumns = 0;
    }
}

} // namespace maqueta::lessons
