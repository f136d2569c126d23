// The commands of the built-in prompt, and what it says of those that only the real kubectl has.
//
// `apply`, `drain` and `rollout undo` take kubectl many requests, so the prompt asks for the
// model's single action instead. Every other write is a cluster::ClientRequest. When no API server
// answers, only `apply` leaves an action.
#pragma once

#include <QCoreApplication>
#include <QStringList>

#include <span>

namespace maqueta::app::kubectl {

class Client;

// kubectl's own words stay English. What the prompt adds to them is translated in this context.
class Kubectl {
    Q_DECLARE_TR_FUNCTIONS(Kubectl)
};

inline constexpr char anyKind[] = "KIND";

struct Command {
    const char* name;
    void (*run)(Client&);
    const char* flags;      // Supported flags, besides --namespace. Any other is refused.
    const char* names = ""; // The kind whose names Tab completes, or a kind and then its names.
};
std::span<const Command> allCommands();

// Carries out the client's command line, or refuses it.
void runCommand(Client& client);

// Returns the refusal of a command that the prompt lacks, or an empty text for any other words.
QString refusalOf(const QStringList& args);
QString unsupported(const QString& what, const QString& instead = {});

void get(Client& client);
void describe(Client& client);
void top(Client& client);
void logs(Client& client);
void exec(Client& client);
void attach(Client& client);
// The part of `run -i` that follows the creation of the pod at `path`.
void attachWhenStarted(Client& client, const QString& path);
void create(Client& client);
void run(Client& client);
void expose(Client& client);
void apply(Client& client);
void remove(Client& client);
void scale(Client& client);
void setImage(Client& client);
void label(Client& client);
void cordon(Client& client);
void uncordon(Client& client);
void drain(Client& client);
void rolloutStatus(Client& client);
void rolloutUndo(Client& client);

} // namespace maqueta::app::kubectl
