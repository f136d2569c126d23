# Which sources are compiled together.
#
# A file belongs to the row that names it, or else to the row that names the nearest folder above it. The presets
# release and dev compile a row's hot files (hot_files/list.txt) apart, and optimize only those.
#
# Keep a row under about 14,000 lines, for the sake of memory and of machines with many cores. The long ones come first.

#            library    unit        folders and files
maqueta_unit(simulation controllers model/controllers)
maqueta_unit(simulation cluster     model/cluster model/machines model/visits model/trace)
maqueta_unit(simulation objects     model/api model/api/validation/objects)
maqueta_unit(simulation api_server  model/api/serving model/api/registry model/api/admission model/api/client
                                    model/api/authentication model/api/authorization)
maqueta_unit(simulation requests    model/api/validation model/api/http model/manifest model/document
                                    model/yaml)
maqueta_unit(simulation history     model/history model/picture model/kubectl model/cluster/query)
maqueta_unit(simulation scheduler   model/scheduler model/traffic model/acts)
maqueta_unit(simulation shell       model/shell model/images)
maqueta_unit(simulation node        model/node)
maqueta_unit(simulation store       model/base model/sim model/network model/store)
maqueta_unit(simulation api_rare    model/api/custom model/api/descriptions model/api/printing
                                    model/api/time_zones model/controllers/autoscaling model/controllers/gateway)
maqueta_unit(simulation shell_rare  model/shell/applets/awk model/shell/applets/files model/shell/applets/text
                                    model/shell/net model/images/programs model/base/terminal)
# tests/storm/planted builds this row a second time, so it has only the files in which bugs are planted.
maqueta_unit(simulation guarantees  model/store/raft/raft.cpp model/store/raft/raft_leader.cpp
                                    model/store/raft/raft_log.cpp model/store/raft/read_index.cpp model/store/mvcc.cpp
                                    model/store/member.cpp model/store/member_clients.cpp model/store/member_watches.cpp
                                    model/api/registry/create.cpp model/api/registry/subresources.cpp
                                    model/api/serving/server_upkeep.cpp model/api/serving/server_watch.cpp
                                    model/node/pod/sync.cpp model/machines/containers/sandboxes_applications.cpp
                                    model/machines/containers/sandboxes_resume.cpp)

maqueta_unit(model      diagram     model/diagram)
maqueta_unit(model      traffic     model/diagram/traffic model/diagram/layout/subjects/traffic_layout.cpp)
maqueta_unit(model      figure      model/diagram/figure model/diagram/layered)
maqueta_unit(model      story       model/story model/document/keeping.cpp model/document/preview.cpp
    model/document/application_graph.cpp)
maqueta_unit(model      questions   model/application model/dump model/whatif model/expectations)
maqueta_unit(model      lessons     model/lessons model/whatif/weak_spots model/application/editing
                                    model/application/wiring model/diagram/export model/diagram/notes)

maqueta_unit(views      canvas      views/canvas views/style views/canvas/controls/subject_tabs.cpp
                                    views/canvas/controls/subject_tabs.h views/export/gif.cpp)
maqueta_unit(views      panels      views)
maqueta_unit(views      editor      views/editor views/export views/left_out views/canvas/drag
                                    views/canvas/wiring views/canvas/controls views/canvas/notes
                                    views/canvas/tools)

maqueta_unit(window     playback    app/playback)
maqueta_unit(window     dialogs     app/window app/window_bench)
maqueta_unit(window     session     app/session app/picture app/playback/lessons)

maqueta_unit(commands   bench       app/bench)
maqueta_unit(commands   cli         app)
# The macros of the system's headers, which Boost.Asio includes too, must not reach other files.
maqueta_unit(commands   listener    app/server/transport/listener.cpp app/server/transport/loopback_call.cpp)
maqueta_unit(commands   platform    app/platform)
