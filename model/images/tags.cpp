#include "images/tags.h"

#include "images/words.h"

#include <algorithm>

namespace maqueta::images {
namespace {

constexpr std::string_view otherProducts = "fpm cli windowsservercore nanoserver";
constexpr std::string_view usualTagWords =
    "latest stable alpine slim rc alpha beta m edge debian ubuntu "
    "wheezy jessie stretch buster bullseye bookworm trixie forky duke "
    "trusty xenial bionic focal jammy noble resolute";
constexpr std::string_view digitsAndDots = "0123456789.";
// The files of library/ in docker-library/official-images until August 2026. A removed one can
// still be pulled.
constexpr std::string_view officialNames =
    "adminer adoptopenjdk aerospike almalinux alpine alt amazoncorretto amazonlinux api-firewall "
    "arangodb archlinux azul-zulu backdrop bash bonita buildpack-deps busybox caddy cassandra "
    "celery centos chronograf cirros clearlinux clefos clickhouse clojure composer consul "
    "convertigo couchbase couchdb crate crux dart debian django docker docker-dev drupal "
    "eclipse-mosquitto eclipse-temurin eggdrop elasticsearch elixir emqx erlang espocrm euleros "
    "express-gateway fedora flink fluentd friendica fsharp gazebo gcc geonetwork ghost glassfish "
    "golang gradle groovy haproxy haskell haxe hello-seattle hello-world hipache hitch hola-mundo "
    "httpd hylang ibm-semeru-runtimes ibmjava influxdb iojs irssi java jenkins jetty jobber "
    "joomla jruby julia kaazing-gateway kapacitor kibana known kong krakend lightstreamer "
    "liquibase logstash mageia mariadb matomo maven mediawiki memcached mongo mongo-express "
    "monica mono mysql nats nats-streaming neo4j neurodebian nextcloud nginx nim node notary "
    "nuxeo odoo open-liberty openjdk opensuse oraclelinux orientdb owncloud percona perl photon "
    "php php-zendserver phpmyadmin piwik plone postfixadmin postgres pypy python r-base rabbitmq "
    "rails rakudo-star rapidoid redis redmine registry rethinkdb rocket.chat rockylinux ros ruby "
    "rust sapmachine satosa sentry silverpeas sl solr sonarqube sourcemage spark spiped storm "
    "swarm swift swipl teamspeak telegraf thrift tomcat tomee traefik ubuntu ubuntu-debootstrap "
    "ubuntu-upstart unit varnish vault websphere-liberty wordpress xwiki yourls zend-php znc "
    "zookeeper";
// A number from here on is a date, as in "bookworm-20250101".
constexpr std::int64_t firstDate = 201001;

// Returns "1.27" for "1.27-alpine" and "18" for "18beta1".
std::string_view numbersOf(std::string_view tag, const Versions& versions) {
    if (!tag.starts_with(versions.prefix)) return {};
    tag.remove_prefix(versions.prefix.size());
    return tag.substr(0, tag.find_first_not_of(digitsAndDots));
}

bool isInRange(std::string_view numbers, const Versions& versions) {
    const std::vector<std::string_view> parts = wordsOf(numbers, ".");
    const int highest[] = {versions.lastMajor, versions.lastMinor, versions.lastPatch};
    if (parts.size() > std::size(highest) ||
        std::ranges::count(numbers, '.') != std::ssize(parts) - 1)
        return false;
    const std::int64_t major = numberIn(parts.front()).value_or(-1);
    if (major >= firstDate) return true;
    for (std::size_t i = 0; i < parts.size(); ++i)
        if (numberIn(parts[i]).value_or(INT32_MAX) > highest[i]) return false;
    return major >= versions.firstMajor;
}

// Returns "alpine" and "slim" for "1.27-alpine3.20-slim".
std::vector<std::string_view> tagWords(std::string_view tag) {
    return wordsOf(tag, "0123456789.-_");
}

} // namespace

bool mayExist(std::string_view tag, const Versions& versions) {
    if (versions.lastMajor == 0 || tag.empty()) return true;
    if (const std::string_view numbers = numbersOf(tag, versions); !numbers.empty()) {
        if (!isInRange(numbers, versions)) return false;
        tag.remove_prefix(versions.prefix.size());
    } else if (tagWords(tag).empty()) {
        return false;
    }
    return std::ranges::all_of(tagWords(tag), [&](std::string_view word) {
        if (isListed(word, usualTagWords) || isListed(word, versions.words) ||
            isListed(word, otherProducts))
            return true;
        constexpr std::size_t shortestCodeName = 3;
        return versions.anyWord && word.size() >= shortestCodeName &&
               mistypedFrom(word, usualTagWords).empty();
    });
}

std::string versionIn(std::string_view tag, const Versions& versions) {
    std::string version(numbersOf(tag, versions));
    if (version.empty() || versions.latest.starts_with(version + '.'))
        return std::string(versions.latest);
    while (std::ranges::count(version, '.') < std::ranges::count(versions.latest, '.'))
        version += ".0";
    return version;
}

Variant variantIn(std::string_view tag) {
    if (base::contains(tag, "alpine")) return Variant::Alpine;
    return base::contains(tag, "slim") ? Variant::Slim : Variant::Full;
}

bool isOtherProduct(std::string_view tag) {
    return std::ranges::any_of(tagWords(tag),
                               [](std::string_view word) { return isListed(word, otherProducts); });
}

bool isOfficial(std::string_view name) {
    return isListed(name, officialNames);
}

std::string_view officialNameMeantBy(std::string_view name) {
    // People number their own images, and these words are names in their own right.
    if (name.find_first_not_of("abcdefghijklmnopqrstuvwxyz") != name.npos ||
        isListed(name, "http https mssql mono mango bongo congo mondo jython cython ipython"))
        return {};
    return mistypedFrom(name, "nginx busybox alpine ubuntu debian httpd redis postgres mysql "
                              "mariadb mongo memcached wordpress mediawiki python");
}

} // namespace maqueta::images
