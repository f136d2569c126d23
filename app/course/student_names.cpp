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

// Canvas gives each upload its own number. A teacher's names, such as lab_1_20261231_ana, share
// theirs, and all begin alike. Among several students a shared number is only a copy.
bool areOfCanvas(const std::vector<std::string>& uploads) {
    std::set<std::string> paths(uploads.begin(), uploads.end());
    paths.erase("");

    std::set<std::string> names;
    std::map<std::uint64_t, std::string> nameOfNumber;
    for (const std::string& path : paths) {
        const Student student = studentOfUpload(path);
        names.insert(student.name);
        if (nameOfNumber.try_emplace(student.upload, student.name).first->second != student.name)
            return false;
    }
    return names.size() > 1 || nameOfNumber.size() == paths.size();
}

} // namespace

void nameStudents(std::vector<HandInFile>& files) {
    CanvasUploads canvas(files);
    std::vector<std::string> uploads;
    for (const HandInFile& file : files) uploads.push_back(canvas.uploadOf(file));

    const bool isCanvas = areOfCanvas(uploads);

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
