// This story has a pod called tool, from which commands are run against the other objects.
#pragma once

#include "cluster/defaults.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"
#include "manifest/review.h"
#include "stories/story.h"
#include "visits/exchanges/exchange.h"

#include <QRegularExpression>

namespace maqueta::tests {

class Street : public Story {
public:
    explicit Street(const std::string& objects, api::Version version = {})
        : Story(cluster::defaultTopology(), 1, *cluster::configured({}, version)) {
        boot();
        apply(objects);
        run(sim::seconds(60));
    }
    void apply(const std::string& yaml) {
        const auto read = manifest::readManifestText(yaml, "story.yaml");
        QVERIFY2(read.ok(), read.ok() ? "" : read.error().text().c_str());
        cluster::ApplyObjects objects{.objects = {}, .title = "objects"};
        for (const auto& object : *read) objects.objects.push_back(object.json);
        act(std::move(objects));
        run(sim::seconds(2));
    }
    void policy(const std::string& spec) {
        apply("{apiVersion: networking.k8s.io/v1, kind: NetworkPolicy, metadata: {name: fence}, "
              "spec: {" +
              spec + "}}");
    }
    std::string start(const std::string& script, const std::string& pod = "tool") {
        const std::string id = std::to_string(++count_);
        act(cluster::ExecInContainer{.pod = pod, .command = {"sh", "-c", script}, .session = id});
        return cluster::sessionIdOf(id);
    }
    // The pattern covers all that the script prints, and then its status.
    void expect(const std::string& script, const char* pattern, const std::string& pod = "tool") {
        const std::string id = start(script, pod);
        const auto session = [&] {
            const shell::Sandbox* inside = cluster::findPod(world(), "default", pod).sandbox;
            return inside ? inside->session(id) : nullptr;
        };
        QVERIFY2(runUntil([&] { return session() && session()->status; }, sim::seconds(40)),
                 script.c_str());
        std::string all;
        for (const shell::Printed& printed : session()->output.since()) all += printed.bytes;
        all += std::to_string(*session()->status);
        QVERIFY2(QRegularExpression(pattern, QRegularExpression::DotMatchesEverythingOption)
                     .match(QString::fromStdString(all))
                     .hasMatch(),
                 (script + "\n" + all).c_str());
    }
    shell::DialResult get(cluster::ConnectToPod connection, const std::string& path = "/") {
        connection.ticket = std::to_string(++count_);
        connection.bytes = "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\n";
        act(connection);
        const auto result = [&] { return cluster::resultOf(world(), connection.ticket); };
        return runUntil(result, sim::seconds(40)) ? *result() : shell::DialResult();
    }
    std::ptrdiff_t stepsTold() const {
        return std::ranges::count(beats(), cluster::BeatKind::RequestStep, &cluster::Beat::kind);
    }

private:
    int count_ = 0;
};

} // namespace maqueta::tests
