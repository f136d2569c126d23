#include "app/window/shell/shell_start.h"

#include "views/style/system_keys.h"

#include <QFile>
#include <QFileInfo>

namespace maqueta::app {
namespace {

// The first Tab loads kubectl's script, so the prompt does not wait for it; 124 makes bash try
// again. The script needs one function of the package bash-completion, which may be missing.
constexpr char bashStart[] = R"sh(
[ -r ~/.bashrc ] && . ~/.bashrc
_maqueta_kubectl() {
    declare -F _get_comp_words_by_ref >/dev/null || _get_comp_words_by_ref() {
        read -ra words <<<"${COMP_LINE:0:COMP_POINT}"
        [[ ${COMP_LINE:COMP_POINT-1:1} == ' ' ]] && words+=('')
        cword=$((${#words[@]} - 1))
        cur=${words[cword]} prev=${words[cword-1]}
    }
    complete -r kubectl
    . <(kubectl completion bash) && return 124
}
complete -p kubectl &>/dev/null || complete -F _maqueta_kubectl kubectl
)sh";

// zsh has no option for a start-up file. It reads this one from ZDOTDIR, and goes on with the
// person's own files once the variable is as it was.
constexpr char zshStart[] = R"sh(
if [[ -n $MAQUETA_ZDOTDIR ]]; then ZDOTDIR=$MAQUETA_ZDOTDIR; else unset ZDOTDIR; fi
unset MAQUETA_ZDOTDIR
[[ -r ${ZDOTDIR:-$HOME}/.zshenv ]] && . ${ZDOTDIR:-$HOME}/.zshenv
_maqueta_kubectl() {
    precmd_functions=(${precmd_functions:#_maqueta_kubectl})
    (( $+functions[compdef] )) || { autoload -Uz compinit && compinit -D -i }
    (( $+_comps[kubectl] )) || . <(kubectl completion zsh)
}
precmd_functions+=(_maqueta_kubectl)
)sh";

bool writeStartFile(const QString& path, const char* text) {
    QFile file(path);
    return file.open(QIODevice::WriteOnly) && file.write(text) > 0 && file.flush();
}

} // namespace

QStringList shellCommand(const QString& shell, const QDir& folder,
                         QProcessEnvironment& environment) {
    const QString name = QFileInfo(shell).fileName();
    // On a Mac people set PATH in the files of a login shell, which is what Terminal starts.
    QStringList command{shell};
    if (views::onMac && (name == "zsh" || name == "fish")) command << "-l";
    if (name == "fish")
        return command + QStringList{"--init-command", "kubectl completion fish | source"};
    if (name == "bash" && writeStartFile(folder.filePath("bashrc"), bashStart))
        return {shell, "--rcfile", folder.filePath("bashrc")};
    if (name == "zsh" && writeStartFile(folder.filePath(".zshenv"), zshStart)) {
        environment.insert("MAQUETA_ZDOTDIR", environment.value("ZDOTDIR"));
        environment.insert("ZDOTDIR", folder.path());
    }
    return command;
}

} // namespace maqueta::app
