#include "app/server/handler/server_backend.h"

#include "api/serving/failures.h"

#include <vector>

namespace maqueta::app {
namespace {

constexpr network::ProcessId asker{0};

class OneMoment final : public api::ServerOutbox {
public:
    OneMoment(const api::ApiServer& server, const ServerBackend& backend)
        : server_(server), backend_(backend) {}

    void tell(const api::ToServer& message) {
        server_.onClient(asker, message, *this);
        // Each answer may lead to the next question.
        for (std::size_t i = 0; i < questions_.size(); ++i) answerQuestion(i);
    }
    const std::optional<api::ToClient>& answer() const { return answer_; }

    sim::Time now() const override { return backend_.now(); }
    void sendToClient(network::ProcessId client, api::ToClient message, sim::Duration) override {
        if (client == asker && !answer_) answer_ = std::move(message);
    }
    void sendToStore(api::ToStore message) override { questions_.push_back(std::move(message)); }
    bool scrape(const base::Text& node, api::MetricsScrape question) override {
        auto sample = backend_.measure(node, question);
        if (!sample) return false;
        questions_.push_back(*std::move(sample));
        return true;
    }
    void setTimer(sim::Time, std::uint64_t) override {}
    void record(api::Note) override {}

private:
    using Question = std::variant<api::ToStore, api::MetricsSample>;

    void answerQuestion(std::size_t i) {
        const Question question = questions_[i];
        if (const auto* sample = std::get_if<api::MetricsSample>(&question))
            return server_.onMetrics(*sample, *this);
        const auto* call = std::get_if<store::CallMessage>(&std::get<api::ToStore>(question));
        if (call)
            server_.onStore(store::AnswerMessage{call->call, backend_.ask(*call->request), {}},
                            *this);
    }

    api::ApiServer server_;
    const ServerBackend& backend_;
    std::vector<Question> questions_;
    std::optional<api::ToClient> answer_;
};

} // namespace

api::ResponseRef askNow(const api::ApiServer& server, const ServerBackend& backend,
                        api::RequestRef request) {
    OneMoment moment(server, backend);
    const std::int64_t wanted = request->resourceVersion;
    moment.tell(api::CallMessage{1, std::move(request)});
    if (const auto* reply =
            moment.answer() ? std::get_if<api::ReplyMessage>(&*moment.answer()) : nullptr)
        return reply->response;
    // A real server would wait for this future version, and then give up.
    return api::refusal(api::tooLargeVersion(wanted, server.picture().revision));
}

base::Ref<const api::WatchBatch> watchNow(const api::ApiServer& server,
                                          const ServerBackend& backend,
                                          base::Ref<const api::WatchOptions> options) {
    OneMoment moment(server, backend);
    moment.tell(api::WatchStart{1, std::move(options)});
    const auto* message =
        moment.answer() ? std::get_if<api::WatchMessage>(&*moment.answer()) : nullptr;
    if (message) return message->batch;
    return base::makeRef<api::WatchBatch>(); // silent until that version has come
}

} // namespace maqueta::app
