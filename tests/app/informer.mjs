// For serve_test.cpp: changes a ConfigMap by every type of patch, and prints what an informer hears of it.
// The argument is the place of @kubernetes/client-node.
const k8s = await import(process.argv[2]);
const config = new k8s.KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(k8s.CoreV1Api);
const namespace = 'default', name = 'watched';

const informer = k8s.makeInformer(config, `/api/v1/namespaces/${namespace}/configmaps`,
                                  () => core.listNamespacedConfigMap({namespace}));
for (const event of ['add', 'update', 'delete'])
    informer.on(event, (map) => {
        if (map.metadata.name !== name) return;
        console.log(event, map.data.by);
        if (event === 'delete') process.exit(0);
    });
informer.on('error', (error) => { throw error; });
await informer.start();

const whole = (by) => ({apiVersion: 'v1', kind: 'ConfigMap', metadata: {name}, data: {by}});
const patch = (type, body, more) =>
    core.patchNamespacedConfigMap({namespace, name, body, ...more}, k8s.setHeaderOptions('Content-Type', type));
await core.createNamespacedConfigMap({namespace, body: whole('first')});
await patch(k8s.PatchStrategy.JsonPatch, [{op: 'replace', path: '/data/by', value: 'json'}]);
await patch(k8s.PatchStrategy.MergePatch, {data: {by: 'merge'}});
await patch(k8s.PatchStrategy.StrategicMergePatch, {data: {by: 'strategic'}});
await patch(k8s.PatchStrategy.ServerSideApply, whole('apply'), {fieldManager: 'test', force: true});
await core.deleteNamespacedConfigMap({namespace, name});
