# The libraries follow LAYERS. None of them uses Qt.
set(precompiled ${standard_headers})

maqueta_library(base full base yaml sim network store
    USES nlohmann_json::nlohmann_json PkgConfig::RE2 PkgConfig::YAML ZLIB::ZLIB EXPAT::EXPAT Boost::headers OpenSSL::Crypto
         LibArchive::LibArchive)
maqueta_library(shell light shell images USES maqueta_base)
maqueta_library(api light api USES maqueta_base)
maqueta_library(scheduler full scheduler traffic USES maqueta_api)
maqueta_library(controllers light controllers USES maqueta_scheduler)
maqueta_library(node light node USES maqueta_api maqueta_shell)
maqueta_library(cluster full acts trace kubectl machines visits cluster USES maqueta_controllers maqueta_node)
maqueta_library(story light picture story history expectations USES maqueta_cluster)
maqueta_library(manifest none manifest code USES maqueta_cluster)
maqueta_library(application light application USES maqueta_story maqueta_manifest)
maqueta_library(layered full diagram/layered USES maqueta_application)
maqueta_library(diagram light diagram EXCEPT "^diagram/layered/" USES maqueta_layered)
# It uses the diagram's geometry.
target_link_libraries(maqueta_layered PUBLIC maqueta_diagram)
maqueta_library(document light document dump USES maqueta_diagram)
maqueta_library(model none whatif lessons USES maqueta_document)

maqueta_embed(maqueta_api maqueta::api::schema fieldFiles api/schema/fields.txt api/schema/other_fields.txt)
maqueta_embed(maqueta_api maqueta::api addOnFiles api/add_ons.json)
maqueta_embed(maqueta_api maqueta::api timeZoneFiles api/time_zones/zones.txt)
maqueta_embed(maqueta_api maqueta::api bootstrapPolicyFiles api/authorization/bootstrap_policy.txt)

# libarchive includes <windows.h>, whose macros must not reach other files. A test has its own number of the model,
# which takes the place of this one only while nothing else is compiled with it.
set_source_files_properties(base/bytes/archive.cpp cluster/model_number.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
