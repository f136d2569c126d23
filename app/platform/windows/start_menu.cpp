#include "app/platform/windows/start_menu.h"

#include "app/platform/process.h"
#include "app/platform/windows/win32.h"

#include <algorithm>
#include <filesystem>

#include <shlobj.h>

namespace maqueta::platform {
namespace {

constexpr const char* cannotRegister = MAQUETA_TEXT("Refusals", "cannot write");
constexpr const char* cannotUnregister = MAQUETA_TEXT("Refusals", "cannot remove");

// The shell's own object reads and writes a .lnk file.
class Shortcut {
public:
    Shortcut() : entered_(SUCCEEDED(::CoInitializeEx(nullptr, COINIT_APARTMENTTHREADED))) {
        if (const std::filesystem::path programs = knownFolder(FOLDERID_Programs);
            !programs.empty()) {
            path_ = programs / L"Maqueta.lnk";
            made_ = ::CoCreateInstance(CLSID_ShellLink, nullptr, CLSCTX_INPROC_SERVER,
                                       IID_IShellLinkW, reinterpret_cast<void**>(&link_));
        }
        if (SUCCEEDED(made_))
            made_ = link_->QueryInterface(IID_IPersistFile, reinterpret_cast<void**>(&file_));
    }
    ~Shortcut() {
        if (file_) file_->Release();
        if (link_) link_->Release();
        if (entered_) ::CoUninitialize();
    }
    Shortcut(const Shortcut&) = delete;
    Shortcut& operator=(const Shortcut&) = delete;

    // Returns an empty text where there is no shortcut.
    std::wstring target() const {
        wchar_t text[MAX_PATH] = {};
        if (SUCCEEDED(made_) && SUCCEEDED(file_->Load(path_.c_str(), STGM_READ)))
            link_->GetPath(text, MAX_PATH, nullptr, SLGP_RAWPATH);
        return text;
    }

    base::Status write(const std::wstring& program, const std::wstring& description) {
        HRESULT done = SUCCEEDED(made_) ? link_->SetPath(program.c_str()) : made_;
        if (SUCCEEDED(done)) {
            link_->SetDescription(description.c_str());
            link_->SetWorkingDirectory(variable(L"USERPROFILE").c_str());
            done = file_->Save(path_.c_str(), TRUE);
        }
        if (SUCCEEDED(done)) return {};
        return systemRefusal(cannotRegister, static_cast<DWORD>(HRESULT_CODE(done)), narrow(path_));
    }

    base::Status remove() const {
        if (::DeleteFileW(path_.c_str())) return {};
        const DWORD code = ::GetLastError();
        return systemRefusal(cannotUnregister, code, narrow(path_));
    }

private:
    bool entered_;
    HRESULT made_ = E_FAIL;
    std::wstring path_;
    IShellLinkW* link_ = nullptr;
    IPersistFile* file_ = nullptr;
};

// An ending's key names a class, and the class's key holds the name, the icon and the command.
std::wstring classOf(const FileType& type) {
    return L"Maqueta" + wide(type.ending);
}

std::wstring personsKey(const std::wstring& key) {
    return L"Software\\Classes\\" + key;
}

std::wstring defaultOf(HKEY root, const std::wstring& key) {
    return textFrom([&](wchar_t* text, DWORD room) {
        DWORD bytes = room * DWORD{sizeof *text};
        const bool read = ::RegGetValueW(root, key.c_str(), nullptr, RRF_RT_REG_SZ, nullptr, text,
                                         &bytes) == ERROR_SUCCESS;
        return read ? static_cast<DWORD>(std::wstring_view(text).size()) : 0;
    });
}

// The icon tells which copy of the program a type was last given to.
std::wstring programOf(const FileType& type) {
    const std::wstring icon =
        defaultOf(HKEY_CURRENT_USER, personsKey(classOf(type)) + L"\\DefaultIcon");
    return icon.substr(0, icon.rfind(L','));
}

bool isSameProgram(const std::wstring& one, const std::wstring& other) {
    if (one.empty() || other.empty()) return false;
    std::error_code unknown;
    return ::CompareStringOrdinal(one.c_str(), -1, other.c_str(), -1, TRUE) == CSTR_EQUAL ||
           std::filesystem::equivalent(one, other, unknown);
}

base::Error keyRefusal(const char* doing, LSTATUS code, const std::wstring& key) {
    return systemRefusal(doing, static_cast<DWORD>(code), "HKEY_CURRENT_USER\\" + narrow(key));
}

std::wstring openingCommand(const std::wstring& program) {
    std::wstring command = L"\"";
    for (const wchar_t c : program) command.append(c == L'%' ? 2 : 1, c);
    return command + L"\" \"%1\"";
}

base::Status registerType(const FileType& type, const std::wstring& program) {
    const std::wstring name = classOf(type);
    const std::wstring own = personsKey(name), ending = personsKey(wide(type.ending));
    struct Entry {
        std::wstring key, value, text;
    };
    std::vector<Entry> entries{{own, L"", wide(type.name)},
                               {own + L"\\DefaultIcon", L"", program + L",0"}};
    if (type.opens) {
        entries.push_back({own + L"\\shell\\open\\command", L"", openingCommand(program)});
        entries.push_back({ending + L"\\OpenWithProgids", name, L""});
    }
    if (defaultOf(HKEY_CURRENT_USER, ending).empty() &&
        defaultOf(HKEY_LOCAL_MACHINE, ending).empty())
        entries.push_back({ending, L"", name});
    for (const Entry& entry : entries) {
        const auto bytes = static_cast<DWORD>((entry.text.size() + 1) * sizeof(wchar_t));
        const LSTATUS code =
            ::RegSetKeyValueW(HKEY_CURRENT_USER, entry.key.c_str(), entry.value.c_str(), REG_SZ,
                              entry.text.c_str(), bytes);
        if (code != ERROR_SUCCESS) return keyRefusal(cannotRegister, code, entry.key);
    }
    return {};
}

void removeKeyIfEmpty(const std::wstring& key) {
    HKEY open = nullptr;
    if (::RegOpenKeyExW(HKEY_CURRENT_USER, key.c_str(), 0, KEY_READ, &open) != ERROR_SUCCESS)
        return;
    DWORD keys = 1, values = 1;
    ::RegQueryInfoKeyW(open, nullptr, nullptr, nullptr, &keys, nullptr, nullptr, &values, nullptr,
                       nullptr, nullptr, nullptr);
    ::RegCloseKey(open);
    if (keys == 0 && values == 0) ::RegDeleteKeyW(HKEY_CURRENT_USER, key.c_str());
}

base::Status unregisterType(const FileType& type) {
    const std::wstring name = classOf(type);
    const std::wstring ending = personsKey(wide(type.ending)),
                       offers = ending + L"\\OpenWithProgids";
    const LSTATUS code = ::RegDeleteTreeW(HKEY_CURRENT_USER, personsKey(name).c_str());
    if (code != ERROR_SUCCESS && code != ERROR_FILE_NOT_FOUND)
        return keyRefusal(cannotUnregister, code, personsKey(name));
    // Other programs may have written under the ending, too.
    if (defaultOf(HKEY_CURRENT_USER, ending) == name)
        ::RegDeleteKeyValueW(HKEY_CURRENT_USER, ending.c_str(), L"");
    ::RegDeleteKeyValueW(HKEY_CURRENT_USER, offers.c_str(), name.c_str());
    removeKeyIfEmpty(offers);
    removeKeyIfEmpty(ending);
    return {};
}

// A command may end before Explorer has read the news, unless they are flushed.
void tellExplorer() {
    ::SHChangeNotify(SHCNE_ASSOCCHANGED, SHCNF_IDLIST | SHCNF_FLUSHNOWAIT, nullptr, nullptr);
}

} // namespace

bool windowsSpeaksSpanish() {
    return PRIMARYLANGID(::GetUserDefaultUILanguage()) == LANG_SPANISH;
}

bool isInStartMenu(const std::vector<FileType>& types) {
    const std::wstring program = ownProgram().wstring();
    return std::ranges::all_of(
               types,
               [&](const FileType& type) { return isSameProgram(programOf(type), program); }) &&
           isSameProgram(Shortcut().target(), program);
}

base::Status addToStartMenu(const std::string& description, const std::vector<FileType>& types) {
    const std::wstring program = ownProgram().wstring();
    base::Status done = Shortcut().write(program, wide(description));
    for (const FileType& type : types)
        if (done) done = registerType(type, program);
    tellExplorer();
    return done;
}

base::Status removeFromStartMenu(const std::vector<FileType>& types) {
    const Shortcut shortcut;
    // Somebody else's shortcut may have the same name.
    const std::wstring target = shortcut.target();
    const bool ours = isSameProgram(target, ownProgram().wstring()) ||
                      std::ranges::any_of(types, [&](const FileType& type) {
                          return isSameProgram(target, programOf(type));
                      });
    base::Status done = ours ? shortcut.remove() : base::Status();
    for (const FileType& type : types)
        if (done) done = unregisterType(type);
    tellExplorer();
    return done;
}

} // namespace maqueta::platform
