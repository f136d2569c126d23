#include "app/course/student_names.h"

#include "base/utf8.h"

#include <map>
#include <set>

namespace maqueta::app {
namespace {

using lessons::Student;

Student studentOfUpload(const std::string& path) {
    return lessons::studentOfCanvasFile(base::validUtf8(path));
}

std::string folderOfUpload(const std::string& path) {
    return path.substr(0, path.rfind('/') + 1);
}

// Those of the file and its archives that are named as Canvas does, from the outermost on.
std::vector<std::string> possibleUploads(const HandInFile& file) {
    std::vector<std::string> paths = file.archives;
    paths.push_back(file.path);
    std::erase_if(paths, [](const std::string& path) { return !studentOfUpload(path); });
    return paths;
}

class CanvasUploads {
public:
    explicit CanvasUploads(const std::vector<HandInFile>& files) {
        for (const HandInFile& file : files)
            for (const std::string& path : possibleUploads(file)) {
                namesInFolder_[folderOfUpload(path)].insert(studentOfUpload(path).name);
                if (!file.isOther) ++submissionsIn_[path];
            }
    }

    // Returns the path of what the student has uploaded, or an empty one.
    std::string uploadOf(const HandInFile& file) {
        const std::vector<std::string> paths = possibleUploads(file);
        for (const std::string& path : paths) {
            const bool hasClassmates = namesInFolder_[folderOfUpload(path)].size() > 1;
            const bool isOneSubmission = path == paths.back() && submissionsIn_[path] <= 1;
            if (hasClassmates || isOneSubmission || path == file.path) return path;
        }
        return {};
    }

private:
    std::map<std::string, std::set<std::string>> namesInFolder_;
    std::map<std::string, int> submissionsIn_;
};

} // namespace

void nameStudents(std::vector<HandInFile>& files) {
    CanvasUploads canvas(files);
    std::vector<std::string> uploads;
    for (const HandInFile& file : files) uploads.push_back(canvas.uploadOf(file));

    // Canvas gives each upload its own number. Names such as lab_1_20261231_ana share theirs.
    std::map<std::uint64_t, std::set<std::string>> namesOfNumber;
    for (const std::string& path : uploads)
        namesOfNumber[studentOfUpload(path).upload].insert(path.substr(path.rfind('/') + 1));
    const bool isCanvas = std::ranges::all_of(
        namesOfNumber, [](const auto& each) { return each.second.size() == 1; });

    for (std::size_t i = 0; i < files.size(); ++i) {
        const bool isUpload = isCanvas && !uploads[i].empty();
        // The folders inside an upload are the student's own.
        const std::string& path = isUpload ? uploads[i] : files[i].path;
        const Student ofFolders = lessons::studentOfFolders(base::validUtf8(path));
        const bool isMoodle = ofFolders.platform == Student::Platform::Moodle;
        files[i].student = isUpload && !isMoodle ? studentOfUpload(path) : ofFolders;
    }
}

} // namespace maqueta::app
