// A composer builds one piece of a given width, from top to bottom. Only the files of this folder
// use it: composer.cpp has what all units share, and each compose_*.cpp has one part of a unit.
//
// Room for state is reserved, so that a unit keeps its size while the cluster runs: a Service has
// the width of its longest count, a claim the place of its volume, and a row of pods turns into a
// number. A Service lists three ports and a router twelve rules; the rest are counted.
#pragma once

#include "diagram/application/piece.h"
#include "diagram/application/survey.h"
#include "diagram/application/text_layout.h"

#include <functional>

namespace maqueta::diagram {

class Composer {
public:
    Composer(const Survey& survey, const Plan& plan, UnitFold fold, double width);

    // Each of these three moves the piece out, so a composer can be used only once.
    Piece unit();
    Piece frame(const GroupPlan& group);
    Piece overview(const GroupPlan& group);
    const Shortfall& shortfall() const { return shortfall_; }

private:
    using Form = Element::Form;
    using Node = application::Node;
    using ObjectId = application::ObjectId;

    struct Measures {
        Label::Style name;
        Label::Style signName; // The name of a Service.
        Label::Style code;
        Label::Style soft;
        Label::Style plain;
        Label::Style strong;
        double line;       // Distance between baselines.
        double signHeight; // Height of a Service, a ConfigMap, a Secret or a claim.
        double arrow;      // Length of an arrow inside a unit.
    };
    // A ConfigMap, a Secret, a claim, or the claims of one template.
    struct Use {
        ObjectId id = {}; // A template has none.
        std::string kind = {};
        std::string name = {};
        std::optional<std::size_t> edge = {};
        std::int64_t bytes = 0;
        std::vector<ObjectId> claims = {}; // The claims made from the template.
    };
    // The baselines of a card on which a problem may be written.
    struct CardLines {
        std::optional<double> name = {};
        double pods = 0;
        std::optional<double> image = {};
    };
    struct PodSpacing {
        double pitch = 0; // Distance between the centres of two pods.
        double radius = 0;
        std::size_t shown = 0;
        std::string multiplier = {}; // "× 12", where one pod is drawn for all.
    };
    // A size on paper, in a window with room, and in a window from UnitFold::Volumes on.
    struct Sizes {
        double paper = 0;
        double roomy = 0;
        double compact = 0;
    };
    using LabelTest = std::function<bool(const Label&)>;

    // composer.cpp
    std::size_t add(Form form, const ObjectId& id, const Box& box);
    Element& at(std::size_t element) { return piece_.elements[element]; }
    // `left` and `right` are margins. The first line is centred in the height `row`.
    TextLayout textLayout(std::size_t element, double left, double right, double row);
    Connector& connect(std::size_t from, std::size_t to, std::vector<Point> points);
    // Lets lines from other units end at the element's left side, within `height` from its top.
    void addEntry(const std::string& key, std::size_t element, double height);
    // Hides an object, and its volume if it has one. The element `into` stands for them.
    void foldAway(const ObjectId& id, std::size_t into);
    void addExits(std::size_t element, Point tail);
    void problem(std::size_t index, double x, std::ptrdiff_t calls = 1);
    void addFixButton(std::size_t index, double x, double room);
    void problems(std::size_t above, double stemTop);
    std::string say(const char* pattern, base::SentenceFields fields = {}) const;
    double sizeFor(const Sizes& sizes) const;
    bool isFolded(UnitFold step) const { return fold_ >= step; }

    // compose_workload.cpp
    void workload();
    void addPoliciesAboveFence(const std::vector<std::size_t>& policies, std::size_t services);
    std::size_t addFence(const ObjectId& policy, double width, bool joined);
    void workloadInOneLine();
    bool hasProblem(const Node& service) const;
    // Adds the box of a Service. `withTarget` shows its target ports, too.
    std::size_t sign(const Node& node, double width, bool withTarget);
    void endpoints(TextLayout& words, std::size_t element, const application::Service& service);
    std::vector<std::size_t> signs(bool joined, bool fenced);
    void connectServices(const std::vector<std::size_t>& above, std::size_t card, bool withPort);
    // `box` has the height 0, and grows with each row. `policies` are indices into Graph::edges.
    std::size_t card(const Box& box, bool named, const std::vector<std::size_t>& policies);
    bool hasKindBesidePods(const std::string& image, double cardWidth) const;
    // These three return the row's baseline.
    double addNameRow(std::size_t card);
    void addKindRow(std::size_t body);
    double addImageRowOnPaper(std::size_t card, const std::string& image, const std::string& kind);
    double addImageRow(std::size_t card, const std::string& image);
    std::string tallyText(bool brief) const;
    std::int32_t wantedPods() const;
    PodSpacing spacePods(std::size_t count, double room) const;
    // `taken` is the width already used at the right end of the row.
    void pods(std::size_t card, double middle, double taken);
    void foot(std::size_t card, const std::vector<std::size_t>& policies);
    std::string scalerText(const Node& node, bool widest) const;

    // compose_trouble.cpp. What is wrong with a workload is written beside the pods, or in place of
    // the kind, the image or, last, the pods. If nothing fits, only the outline shows a failure.
    void trouble(std::size_t card, const CardLines& lines);
    bool fitLabel(std::size_t card, const Label& words, const LabelTest& yields);
    bool fitHeadline(std::size_t card, const CardLines& lines, const std::string& text,
                     double baseline, const LabelTest& yields);
    bool writeKeepingPods(std::size_t card, const CardLines& lines, const std::string& headline,
                          const base::Sentence& explanation);
    bool writeInPlaceOfPods(std::size_t card, const CardLines& lines, const std::string& headline);
    bool writeBesideCount(std::size_t card, const CardLines& lines, const std::string& headline);
    void setPodsFolded(bool folded);

    // compose_uses.cpp
    std::vector<Use> uses() const;
    std::string useText(const Use& use) const;
    // Adds a line with an icon to the foot of a card. `cursor` is measured from the card's corner.
    std::size_t line(std::size_t card, Point& cursor, const ObjectId& id, const std::string& icon,
                     const std::string& text, const std::string& widest = {});
    void usesAsLines(std::size_t card, Point& cursor);
    void namesAsLines(std::size_t card, Point& cursor, const std::vector<Use>& all);
    void addUsesAndProblems(std::size_t above);
    bool addUsesInRow(std::size_t above, std::vector<Use> all);
    Connector& connectUse(const Use& use, std::size_t from, std::size_t to,
                          std::vector<Point> points);
    void addVolumeBelow(const Use& use, std::size_t element);
    std::vector<Use> claimsOfReplicas(const Use& claims) const;
    std::size_t addUseBox(const Use& use, const Box& box, const std::string& text);
    std::size_t addWholeUseBox(const Use& use, Point corner);
    void foldUse(const Use& use, std::size_t into);
    double volume(const Node* node, std::size_t claim, const Box& box);
    void loneUse();

    // compose_others.cpp
    void service();
    void router();
    void rules(std::size_t body);
    double ruleHeight() const;
    TextLayout nextRuleRow(Element& host);
    // With `sharesArrow`, the rule has the same target as the rule before it.
    void addRule(std::size_t body, const application::RouterLine& rule, bool sharesArrow);
    void writeRule(TextLayout& words, const std::string& path, const std::string& share) const;
    std::optional<Piece::Exit> exitToBackend(const application::RouterLine& rule) const;
    void writeVisitRate(const application::RouterLine& line, TextLayout& words) const;
    void visitors();
    void loneRule();
    void otherKind();
    void list();
    std::string kindText(const Node& node) const;
    void quota(const Node& node, double x);

    // compose_figure.cpp
    void entrance();
    static void badge(Element& host, Point centre, const std::string& letter);
    double badges(std::size_t body, double middle); // Returns the width that they take.
    void hubCaption();
    void namedCalls(std::size_t body);
    std::string hintText(const application::Problem& hint) const;

    const Survey& survey_;
    const application::Graph& graph_;
    const Plan& plan_;
    UnitFold fold_; // On paper it is always Arrow.
    bool paper_;
    Measures m_;
    double width_;
    double y_ = 0; // The bottom of what is composed so far.
    Piece piece_;
    Shortfall shortfall_;
};

} // namespace maqueta::diagram
