// The parts of the window that every feature may use. They outlive the features' work.
#pragma once

#include <functional>
#include <vector>

class QMainWindow;

namespace maqueta::views {
class CanvasView;
class CaptionStrip;
class Inspector;
class PaletteView;
class PictureButtons;
class QuestionBar;
class TimelineBar;
class TopBar;
struct Part;
} // namespace maqueta::views

namespace maqueta::app {

using views::Part; // Every feature acts on parts of the diagram.

class ActionRegistry;
class Acts;
class ComparePane;
class DockPages;
class DocumentFiles;
class Feature;
class PathSorter;
class PictureSaver;
class Preferences;
class Selection;
class Session;
class ViewCommands;
class WindowLayout;

struct Workspace {
    QMainWindow* window = nullptr;
    Session* session = nullptr;
    Preferences* preferences = nullptr;
    DocumentFiles* files = nullptr;
    PathSorter* paths = nullptr;
    PictureSaver* pictures = nullptr;
    WindowLayout* layout = nullptr;
    views::TopBar* top = nullptr;
    views::PaletteView* palette = nullptr;
    views::CanvasView* canvas = nullptr;
    views::PictureButtons* buttons = nullptr;
    ComparePane* compare = nullptr;
    views::Inspector* inspector = nullptr;
    DockPages* dock = nullptr;
    views::CaptionStrip* caption = nullptr;
    views::QuestionBar* question = nullptr;
    views::TimelineBar* timeline = nullptr;
    Selection* selection = nullptr;
    ViewCommands* view = nullptr;
    Acts* acts = nullptr;
    ActionRegistry* registry = nullptr; // Null until all features are made.
    std::vector<Feature*> features;     // In the order in which they were made and are asked.
    std::function<void()> refresh;      // Shows the newest moment again.
};

} // namespace maqueta::app
