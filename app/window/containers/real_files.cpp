#include "app/window/containers/real_files.h"

#include "app/platform/files.h"
#include "base/strings.h"

#include <QDir>

namespace maqueta::app {
namespace {

// Half of what a simulated disk holds, which counts folders too.
constexpr std::size_t mostRealFiles = 2000;
constexpr qint64 mostRealBytes = 8 << 20;
constexpr std::size_t mostSearchedEntries = 50'000;

constexpr std::string_view neededEndings = "yaml yml sh tpl env conf properties";
constexpr std::string_view mediaEndings =
    "png jpg jpeg gif svg webp bmp ico mp3 mp4 webm mov pdf pptx docx odp odt ttf woff woff2 eot";

base::Error tooManyRealFiles() {
    return base::refusal(
        {MAQUETA_TEXT(
             "Refusals",
             "a shell takes up to {files} files, with {most} MiB in all: choose a smaller folder"),
         {{"files", std::to_string(mostRealFiles)},
          {"most", std::to_string(mostRealBytes >> 20)}}});
}

class RealFileFinder {
public:
    struct Found {
        QFileInfo info;
        QString path; // in the shell
        bool isNeeded = false;
    };

    explicit RealFileFinder(const std::atomic<bool>& stop) : stop_(stop) {}

    void addChosen(const QFileInfo& chosen) {
        if (!chosen.isDir()) return found.push_back({chosen, chosen.fileName(), true});
        root_ = chosen.canonicalFilePath() + '/';
        addFolder(chosen, chosen.fileName());
    }
    bool hasGivenUp() const { return stop_ || entries_ > mostSearchedEntries; }

    std::vector<Found> found;
    QStringList leftOut;

private:
    void addFolder(const QFileInfo& folder, const QString& path) {
        constexpr auto everything =
            QDir::AllEntries | QDir::Hidden | QDir::System | QDir::NoDotAndDotDot;
        for (const QFileInfo& entry :
             QDir(folder.filePath()).entryInfoList(everything, QDir::Name)) {
            ++entries_;
            if (hasGivenUp()) return;

            const QString inner = path + '/' + entry.fileName();
            if (isPassedOver(entry))
                leftOut << inner;
            else if (entry.isDir())
                addFolder(entry, inner);
            else
                found.push_back({entry, inner, endsInOneOf(entry, neededEndings)});
        }
    }

    bool isPassedOver(const QFileInfo& entry) const {
        if (!entry.isReadable()) return true;
        if (entry.isDir())
            return entry.isSymLink() || entry.fileName().startsWith('.') ||
                   entry.fileName() == "node_modules";
        // A link in somebody's repository must not bring a private file along.
        const bool leadsOutside = !entry.canonicalFilePath().startsWith(root_);
        return !entry.isFile() || leadsOutside || endsInOneOf(entry, mediaEndings);
    }

    static bool endsInOneOf(const QFileInfo& file, std::string_view endings) {
        return !file.suffix().isEmpty() &&
               base::isListed(file.suffix().toLower().toStdString(), endings);
    }

    const std::atomic<bool>& stop_;
    QString root_;
    std::size_t entries_ = 0;
};

} // namespace

base::Result<RealFiles> readRealFiles(const QStringList& paths, const std::atomic<bool>& stop) {
    RealFileFinder finder(stop);
    for (const QString& path : paths) finder.addChosen(QFileInfo(QDir::cleanPath(path)));
    if (finder.hasGivenUp()) return tooManyRealFiles();
    std::ranges::stable_sort(finder.found, {}, [](const RealFileFinder::Found& file) {
        return std::pair(!file.isNeeded, file.info.size());
    });

    RealFiles read{.leftOut = finder.leftOut};
    qint64 room = mostRealBytes;
    for (const auto& [info, path, isNeeded] : finder.found) {
        if (info.size() > room || read.files.size() == mostRealFiles) {
            if (isNeeded) return tooManyRealFiles();
            read.leftOut.prepend(path); // Nobody expects this, so it is named first.
            continue;
        }

        auto content = platform::readPlainFile(info.filePath().toStdString(), std::size_t(room));
        if (!content) return content.error();
        room -= std::ssize(*content);
        const bool executable = info.isExecutable() || content->starts_with("#!");
        read.files.push_back({path.toStdString(), *std::move(content), executable});
    }
    return read;
}

} // namespace maqueta::app
