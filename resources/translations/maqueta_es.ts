<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="es" sourcelanguage="en">
<context>
    <name>Application</name>
    <message>
        <source>{name} has no port {port}</source>
        <translation>{name} no tiene el puerto {port}</translation>
    </message>
    <message>
        <source>It has {ports}.</source>
        <translation>Tiene {ports}.</translation>
    </message>
    <message>
        <source>{ownKind} {own} asks for port {port}, which Service {name} does not have.</source>
        <translation>{ownKind} {own} pide el puerto {port}, que el Service {name} no tiene.</translation>
    </message>
    <message>
        <source>The policy {policy} refuses it.</source>
        <translation>La política {policy} lo rechaza.</translation>
    </message>
    <message>
        <source>NetworkPolicy {policy} does not let {name} call Service {service}.</source>
        <translation>La NetworkPolicy {policy} no deja que {name} llame al Service {service}.</translation>
    </message>
    <message>
        <source>{name} is not let out</source>
        <translation>{name} no puede salir</translation>
    </message>
    <message>
        <source>{name} is not let in</source>
        <translation>{name} no puede entrar</translation>
    </message>
    <message>
        <source>Let {name} out</source>
        <translation>Dejar salir a {name}</translation>
    </message>
    <message>
        <source>Let {name} in</source>
        <translation>Dejar entrar a {name}</translation>
    </message>
    <message>
        <source>keep {count}</source>
        <translation>mantener {count}</translation>
    </message>
    <message>
        <source>lose at most {count}</source>
        <translation>perder {count} como mucho</translation>
    </message>
    <message>
        <source>no limit</source>
        <translation>sin límite</translation>
    </message>
    <message>
        <source>in the key {key} of the ConfigMap {name}</source>
        <translation>en la clave {key} del ConfigMap {name}</translation>
    </message>
    <message>
        <source>in the annotation {name}</source>
        <translation>en la anotación {name}</translation>
    </message>
    <message>
        <source>in the variable {name}</source>
        <translation>en la variable {name}</translation>
    </message>
    <message>
        <source>in the command of the container {name}</source>
        <translation>en el comando del contenedor {name}</translation>
    </message>
    <message>
        <source>lets nobody in</source>
        <translation>no deja entrar a nadie</translation>
    </message>
    <message>
        <source>lets everybody in</source>
        <translation>deja entrar a todos</translation>
    </message>
    <message>
        <source>lets in only {names}</source>
        <translation>solo deja entrar a {names}</translation>
    </message>
    <message>
        <source>lets nothing out</source>
        <translation>no deja salir nada</translation>
    </message>
    <message>
        <source>lets everything out</source>
        <translation>deja salir todo</translation>
    </message>
    <message>
        <source>lets out only to {names}</source>
        <translation>solo deja salir hacia {names}</translation>
    </message>
    <message>
        <source>The quota {quota} refuses</source>
        <translation>La cuota {quota} lo rechaza</translation>
    </message>
    <message>
        <source>A quota refuses the pods of {kind} {name}: {words}</source>
        <translation>Una cuota rechaza los pods de {kind} {name}: {words}</translation>
    </message>
    <message>
        <source>Raise the quota</source>
        <translation>Subir la cuota</translation>
    </message>
    <message>
        <source>No claim has this name.</source>
        <translation>Ningún claim tiene este nombre.</translation>
    </message>
    <message>
        <source>No {kind} has this name.</source>
        <translation>Ningún {kind} tiene este nombre.</translation>
    </message>
    <message>
        <source>{ownKind} {own} names {kind} {name}, which does not exist.</source>
        <translation>{ownKind} {own} nombra {kind} {name}, que no existe.</translation>
    </message>
    <message>
        <source>Create the claim</source>
        <translation>Crear el claim</translation>
    </message>
    <message>
        <source>Create the {kind}</source>
        <translation>Crear el {kind}</translation>
    </message>
    <message>
        <source>Point it at {name}</source>
        <translation>Apuntar a {name}</translation>
    </message>
    <message>
        <source>Use port {port}</source>
        <translation>Usar el puerto {port}</translation>
    </message>
    <message>
        <source>Selects no pod</source>
        <translation>No selecciona ningún pod</translation>
    </message>
    <message>
        <source>It looks for {selector}.</source>
        <translation>Busca {selector}.</translation>
    </message>
    <message>
        <source>{kind} {name} selects no pod: it looks for {selector}.</source>
        <translation>{kind} {name} no selecciona ningún pod: busca {selector}.</translation>
    </message>
    <message>
        <source>{name} has {labels}.</source>
        <translation>{name} tiene {labels}.</translation>
    </message>
    <message>
        <source>No container has port {port}</source>
        <translation>Ningún contenedor tiene el puerto {port}</translation>
    </message>
    <message>
        <source>{name} listens on {ports}.</source>
        <translation>{name} escucha en {ports}.</translation>
    </message>
    <message>
        <source>Service {service} leads to port {port}, which no container of {name} has.</source>
        <translation>El Service {service} lleva al puerto {port}, que no tiene ningún contenedor de {name}.</translation>
    </message>
    <message>
        <source>Add port {port} to {name}</source>
        <translation>Añadir el puerto {port} a {name}</translation>
    </message>
    <message>
        <source>No key {key}</source>
        <translation>Falta la clave {key}</translation>
    </message>
    <message>
        <source>{name} does not have it.</source>
        <translation>{name} no la tiene.</translation>
    </message>
    <message>
        <source>{ownKind} {own} reads the key {key}, which {kind} {name} does not have.</source>
        <translation>{ownKind} {own} lee la clave {key}, que {kind} {name} no tiene.</translation>
    </message>
    <message>
        <source>Add the key</source>
        <translation>Añadir la clave</translation>
    </message>
    <message>
        <source>Use the key {meant}</source>
        <translation>Usar la clave {meant}</translation>
    </message>
    <message>
        <source>no endpoints</source>
        <translation>sin endpoints</translation>
    </message>
    <message>
        <source>selects no pod</source>
        <translation>no selecciona ningún pod</translation>
    </message>
    <message>
        <source>no Service</source>
        <translation>sin Service</translation>
    </message>
    <message>
        <source>no Service {name}</source>
        <translation>no existe el Service {name}</translation>
    </message>
    <message>
        <source>nothing at port {port}</source>
        <translation>nada en el puerto {port}</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>no encontrado</translation>
    </message>
    <message>
        <source>wrong targetPort</source>
        <translation>targetPort erróneo</translation>
    </message>
    <message>
        <source>wrong port</source>
        <translation>puerto erróneo</translation>
    </message>
    <message>
        <source>no pod is ready</source>
        <translation>ningún pod está listo</translation>
    </message>
    <message>
        <source>it has no pod</source>
        <translation>no tiene ningún pod</translation>
    </message>
    <message>
        <source>{ownKind} {own} loses requests. {why}</source>
        <translation>{ownKind} {own} pierde peticiones. {why}</translation>
    </message>
    <message>
        <source>No Gateway</source>
        <translation>Sin Gateway</translation>
    </message>
    <message>
        <source>It names none in parentRefs.</source>
        <translation>No nombra ninguno en parentRefs.</translation>
    </message>
    <message>
        <source>No controller</source>
        <translation>Sin controlador</translation>
    </message>
    <message>
        <source>It names no class, so it is ignored.</source>
        <translation>No nombra ninguna clase, así que se ignora.</translation>
    </message>
    <message>
        <source>No controller here serves its class {name}.</source>
        <translation>Aquí ningún controlador sirve su clase {name}.</translation>
    </message>
    <message>
        <source>Use the class {name}</source>
        <translation>Usar la clase {name}</translation>
    </message>
    <message>
        <source>There is no GatewayClass {name}.</source>
        <translation>No existe la GatewayClass {name}.</translation>
    </message>
    <message>
        <source>{name} has no such listener.</source>
        <translation>{name} no tiene ese listener.</translation>
    </message>
    <message>
        <source>The allowedRoutes of {name} leave it out.</source>
        <translation>Las allowedRoutes de {name} la excluyen.</translation>
    </message>
    <message>
        <source>No listener of {name} has its hosts.</source>
        <translation>Ningún listener de {name} tiene sus hosts.</translation>
    </message>
    <message>
        <source>{name} does not take it</source>
        <translation>{name} no la acepta</translation>
    </message>
    <message>
        <source>It may not use {name}</source>
        <translation>No puede usar {name}</translation>
    </message>
    <message>
        <source>The namespace {ns} has no ReferenceGrant for it.</source>
        <translation>El namespace {ns} no tiene un ReferenceGrant para ella.</translation>
    </message>
    <message>
        <source>No main Ingress</source>
        <translation>Sin Ingress principal</translation>
    </message>
    <message>
        <source>A canary needs one with its host and path.</source>
        <translation>Un canario necesita uno con su host y su ruta.</translation>
    </message>
    <message>
        <source>not served</source>
        <translation>sin servir</translation>
    </message>
    <message>
        <source>protects no pod</source>
        <translation>no protege ningún pod</translation>
    </message>
    <message>
        <source>protects {names}</source>
        <translation>protege a {names}</translation>
    </message>
    <message>
        <source>lets in all pods</source>
        <translation>deja entrar a todos los pods</translation>
    </message>
    <message>
        <source>lets out to all pods</source>
        <translation>deja salir hacia todos los pods</translation>
    </message>
    <message>
        <source>lets nobody else in</source>
        <translation>no deja entrar a nadie más</translation>
    </message>
    <message>
        <source>lets in {names}</source>
        <translation>deja entrar a {names}</translation>
    </message>
    <message>
        <source>lets nothing else out</source>
        <translation>no deja salir nada más</translation>
    </message>
    <message>
        <source>lets out to {names}</source>
        <translation>deja salir hacia {names}</translation>
    </message>
    <message>
        <source>in the key {key} of the Secret {name}</source>
        <translation>en la clave {key} del Secret {name}</translation>
    </message>
    <message>
        <source>in a NetworkPolicy</source>
        <translation>en una NetworkPolicy</translation>
    </message>
    <message>
        <source>in a ServiceMonitor</source>
        <translation>en un ServiceMonitor</translation>
    </message>
</context>
<context>
    <name>Beats</name>
    <message>
        <source>{verb}</source>
        <translation>{verb}</translation>
    </message>
    <message>
        <source>refused: {reason}</source>
        <translation>rechazado: {reason}</translation>
    </message>
    <message>
        <source>refused: {message}</source>
        <translation>rechazado: {message}</translation>
    </message>
    <message>
        <source>is added</source>
        <translation>se añade</translation>
    </message>
    <message>
        <source>loses power</source>
        <translation>se queda sin corriente</translation>
    </message>
    <message>
        <source>has power again</source>
        <translation>vuelve a tener corriente</translation>
    </message>
    <message>
        <source>has its cable pulled</source>
        <translation>se queda sin cable</translation>
    </message>
    <message>
        <source>is plugged in again</source>
        <translation>vuelve a estar enchufado a la red</translation>
    </message>
    <message>
        <source>is cut: messages between the two sides are lost</source>
        <translation>se corta: los mensajes entre los dos lados se pierden</translation>
    </message>
    <message>
        <source>is whole again</source>
        <translation>vuelve a estar entera</translation>
    </message>
    <message>
        <source>{process} crashes</source>
        <translation>{process} se cae</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>arranca</translation>
    </message>
    <message>
        <source>sends requests to {machine} again</source>
        <translation>vuelve a enviar peticiones a {machine}</translation>
    </message>
    <message>
        <source>asks whether it would be elected (pre-vote)</source>
        <translation>pregunta si saldría elegido (pre-vote)</translation>
    </message>
    <message>
        <source>votes for {candidate}</source>
        <translation>vota por {candidate}</translation>
    </message>
    <message>
        <source>catches up from the leader&apos;s snapshot</source>
        <translation>se pone al día con el snapshot del líder</translation>
    </message>
    <message>
        <source>is ready</source>
        <translation>está listo</translation>
    </message>
    <message>
        <source>is not ready: {reason}</source>
        <translation>no está listo: {reason}</translation>
    </message>
    <message>
        <source>saves snapshot {number} at revision {revision}</source>
        <translation>guarda el snapshot {number} en la revisión {revision}</translation>
    </message>
    <message>
        <source>every API server stops</source>
        <translation>paran todos los API server</translation>
    </message>
    <message>
        <source>every etcd member stops</source>
        <translation>paran todos los miembros de etcd</translation>
    </message>
    <message>
        <source>every member gets the snapshot&apos;s data and a new cluster id</source>
        <translation>cada miembro recibe los datos del snapshot y un id de clúster nuevo</translation>
    </message>
    <message>
        <source>etcd starts</source>
        <translation>arranca etcd</translation>
    </message>
    <message>
        <source>etcd has a leader: the API servers start</source>
        <translation>etcd tiene líder: arrancan los API server</translation>
    </message>
    <message>
        <source>takes the Lease</source>
        <translation>toma el Lease</translation>
    </message>
    <message>
        <source>is known to the API server again</source>
        <translation>vuelve a ser conocido por el API server</translation>
    </message>
    <message>
        <source>is registered</source>
        <translation>queda registrado</translation>
    </message>
    <message>
        <source>is Ready</source>
        <translation>está Ready</translation>
    </message>
    <message>
        <source>is NotReady: {message}</source>
        <translation>está NotReady: {message}</translation>
    </message>
    <message>
        <source>has no taints any more</source>
        <translation>ya no tiene taints</translation>
    </message>
    <message>
        <source>has the taints {taints}</source>
        <translation>tiene los taints {taints}</translation>
    </message>
    <message>
        <source>is cordoned</source>
        <translation>queda acordonado (cordon)</translation>
    </message>
    <message>
        <source>is uncordoned</source>
        <translation>deja de estar acordonado (uncordon)</translation>
    </message>
    <message>
        <source>is created</source>
        <translation>se crea</translation>
    </message>
    <message>
        <source>is gone</source>
        <translation>desaparece</translation>
    </message>
    <message>
        <source>is rolled out</source>
        <translation>queda desplegado</translation>
    </message>
    <message>
        <source>made no progress within its deadline</source>
        <translation>no avanzó dentro de su plazo</translation>
    </message>
    <message>
        <source>goes to {node}</source>
        <translation>va a {node}</translation>
    </message>
    <message>
        <source>is bound to {node}</source>
        <translation>queda asignado a {node}</translation>
    </message>
    <message>
        <source>was not bound: {message}</source>
        <translation>no se asignó: {message}</translation>
    </message>
    <message>
        <source>fits nowhere: {message}</source>
        <translation>no cabe en ningún nodo: {message}</translation>
    </message>
    <message>
        <source>{reason}: {message}</source>
        <translation>{reason}: {message}</translation>
    </message>
    <message>
        <source>has the address {ip}</source>
        <translation>tiene la dirección {ip}</translation>
    </message>
    <message>
        <source>pulls {image}, {size}</source>
        <translation>descarga {image}, {size}</translation>
    </message>
    <message>
        <source>has pulled {image} in {seconds} s</source>
        <translation>ha descargado {image} en {seconds} s</translation>
    </message>
    <message>
        <source>{message}</source>
        <translation>{message}</translation>
    </message>
    <message>
        <source>starts its container {container}</source>
        <translation>arranca su contenedor {container}</translation>
    </message>
    <message>
        <source>is not Ready any more</source>
        <translation>ya no está Ready</translation>
    </message>
    <message>
        <source>is evicted from {node}</source>
        <translation>es desalojado de {node}</translation>
    </message>
    <message>
        <source>makes room on {node} for {preemptor}</source>
        <translation>deja sitio en {node} a {preemptor}</translation>
    </message>
    <message>
        <source>is not cut any more</source>
        <translation>ya no está cortada</translation>
    </message>
    <message>
        <source>{process} crashes again</source>
        <translation>{process} se cae otra vez</translation>
    </message>
    <message>
        <source>etcd stops: {reason}</source>
        <translation>etcd se detiene: {reason}</translation>
    </message>
    <message>
        <source>sends requests to {machine}</source>
        <translation>envía peticiones a {machine}</translation>
    </message>
    <message>
        <source>cannot go to {nodes}: {reason}</source>
        <translation>no puede ir a {nodes}: {reason}</translation>
    </message>
    <message>
        <source>gets points: {scores}</source>
        <translation>recibe puntos: {scores}</translation>
    </message>
    <message>
        <source>may stay on {node} after all</source>
        <translation>puede quedarse en {node} después de todo</translation>
    </message>
    <message>
        <source>may stay on {node} for {seconds} s more</source>
        <translation>puede quedarse {seconds} s más en {node}</translation>
    </message>
    <message>
        <source>is cut: messages from one side to the other are lost</source>
        <translation>se corta: los mensajes de un lado al otro se pierden</translation>
    </message>
    <message>
        <source>load snapshot {number} from {file}: revision {revision}</source>
        <translation>carga el snapshot {number} de {file}: revisión {revision}</translation>
    </message>
    <message>
        <source>every member gets the snapshot&apos;s data and a new cluster id; revisions go on at {revision}</source>
        <translation>cada miembro recibe los datos del snapshot y un id de clúster nuevo; las revisiones siguen en {revision}</translation>
    </message>
    <message>
        <source>refused: the client&apos;s cable is out ({message})</source>
        <translation>rechazado: el cable del cliente está desconectado ({message})</translation>
    </message>
    <message>
        <source>refused: the load balancer does not answer ({message})</source>
        <translation>rechazado: el balanceador de carga no responde ({message})</translation>
    </message>
    <message>
        <source>refused: etcd has no leader at this moment ({message})</source>
        <translation>rechazado: etcd no tiene líder en este momento ({message})</translation>
    </message>
    <message>
        <source>refused: no API server is ready ({message})</source>
        <translation>rechazado: ningún API server está listo ({message})</translation>
    </message>
    <message>
        <source>is complete</source>
        <translation>ha terminado su trabajo</translation>
    </message>
    <message>
        <source>has failed: {message}</source>
        <translation>ha fallado: {message}</translation>
    </message>
    <message>
        <source>does not answer its readiness probe</source>
        <translation>no responde a su sonda readiness</translation>
    </message>
    <message>
        <source>does not answer its liveness probe: {container} is started again</source>
        <translation>no responde a su sonda liveness: {container} arranca de nuevo</translation>
    </message>
    <message>
        <source>has not started in time: {container} is started again</source>
        <translation>no arrancó a tiempo: {container} arranca de nuevo</translation>
    </message>
    <message>
        <source>refused: etcd&apos;s database is full ({message})</source>
        <translation>rechazado: la base de datos de etcd está llena ({message})</translation>
    </message>
    <message>
        <source>get no answer in time</source>
        <translation>no reciben respuesta a tiempo</translation>
    </message>
    <message>
        <source>are refused</source>
        <translation>son rechazados</translation>
    </message>
    <message>
        <source>{verb}; it is stored, but this model does nothing with it</source>
        <translation>{verb}; queda guardado, pero este modelo no lo usa</translation>
    </message>
    <message>
        <source>refused: etcd has no majority; it needs {needed} of {voters} and has {answering} ({message})</source>
        <translation>rechazado: etcd no tiene mayoría; necesita {needed} de {voters} y tiene {answering} ({message})</translation>
    </message>
    <message>
        <source>tries again in {seconds} s, retry {number} of {most} ({request}): the connection was reset</source>
        <translation>lo reintenta en {seconds} s, intento {number} de {most} ({request}): la conexión se cerró de golpe</translation>
    </message>
    <message>
        <source>tries again in {seconds} s, retry {number} of {most} ({request}): {message}</source>
        <translation>lo reintenta en {seconds} s, intento {number} de {most} ({request}): {message}</translation>
    </message>
    <message>
        <source>holds up the drain of {node}: {message} (PodDisruptionBudget {budget})</source>
        <translation>retrasa el vaciado (drain) de {node}: {message} (PodDisruptionBudget {budget})</translation>
    </message>
    <message>
        <source>accepts no changes: etcd needs {needed} of {voters} {voters|member|members} and has {answering}</source>
        <translation>no acepta cambios: etcd necesita {needed} de {voters} {voters|miembro|miembros} y tiene {answering}</translation>
    </message>
    <message>
        <source>accepts changes again</source>
        <translation>vuelve a aceptar cambios</translation>
    </message>
    <message>
        <source>will be removed, but has to leave etcd first</source>
        <translation>se va a quitar, pero antes tiene que salir de etcd</translation>
    </message>
    <message>
        <source>is removed, together with its disk</source>
        <translation>se quita, junto con su disco</translation>
    </message>
    <message>
        <source>has one of its cuts repaired</source>
        <translation>tiene un corte menos</translation>
    </message>
    <message>
        <source>shuts itself down: its data is gone, and it cannot join as the same member again</source>
        <translation>se detiene por sí mismo: perdió sus datos y no puede volver como el mismo miembro</translation>
    </message>
    <message>
        <source>shuts itself down: it lost its Lease</source>
        <translation>se detiene por sí mismo: perdió su Lease</translation>
    </message>
    <message>
        <source>stops using {machine}: its API server does not answer</source>
        <translation>deja de usar {machine}: su API server no responde</translation>
    </message>
    <message>
        <source>stops using {machine}: its API server is not ready</source>
        <translation>deja de usar {machine}: su API server no está listo</translation>
    </message>
    <message>
        <source>stops using {machine}: its API server refuses connections</source>
        <translation>deja de usar {machine}: su API server rechaza las conexiones</translation>
    </message>
    <message>
        <source>is elected leader with {votes} {votes|vote|votes} (term {term})</source>
        <translation>sale elegido líder con {votes} {votes|voto|votos} (mandato {term})</translation>
    </message>
    <message>
        <source>cannot reach a majority and steps down as leader</source>
        <translation>no llega a la mayoría y deja de ser líder</translation>
    </message>
    <message>
        <source>hands the lead to {to}</source>
        <translation>cede el liderazgo a {to}</translation>
    </message>
    <message>
        <source>follows {leader} in term {term}, and copies {behind} {behind|change|changes} that it missed</source>
        <translation>sigue a {leader} en el mandato {term} y copia {behind} {behind|cambio que le faltaba|cambios que le faltaban}</translation>
    </message>
    <message>
        <source>adds {member} as a learner, which copies the data before it may vote</source>
        <translation>añade a {member} como aprendiz, que copia los datos antes de poder votar</translation>
    </message>
    <message>
        <source>lets {member} vote: a change now needs {quorum} of {voters} {voters|vote|votes}</source>
        <translation>concede el voto a {member}: un cambio necesita ahora {quorum} de {voters} {voters|voto|votos}</translation>
    </message>
    <message>
        <source>removes {member}: a change now needs {quorum} of {voters} {voters|vote|votes}</source>
        <translation>quita a {member}: un cambio necesita ahora {quorum} de {voters} {voters|voto|votos}</translation>
    </message>
    <message>
        <source>restore snapshot {number}: {returning} {returning|object returns|objects return}, {lost} {lost|is|are} lost, {orphaned} {orphaned|pod loses its|pods lose their} record</source>
        <translation>restaurar el snapshot {number}: {returning} {returning|objeto vuelve|objetos vuelven}, {lost} se {lost|pierde|pierden}, {orphaned} {orphaned|pod pierde|pods pierden} su registro</translation>
    </message>
    <message>
        <source>scheduler, controller manager and kubelets are not restarted: {returning} {returning|object is|objects are} back, {lost} {lost|is|are} gone, {orphaned} {orphaned|pod lost its|pods lost their} record</source>
        <translation>el scheduler, el controller manager y los kubelets no se reinician: {returning} {returning|objeto ha|objetos han} vuelto, {lost} ya no {lost|está|están}, {orphaned} {orphaned|pod perdió|pods perdieron} su registro</translation>
    </message>
    <message>
        <source>scheduler, controller manager and kubelets restart: {returning} {returning|object is|objects are} back, {lost} {lost|is|are} gone, {orphaned} {orphaned|pod lost its|pods lost their} record</source>
        <translation>el scheduler, el controller manager y los kubelets se reinician: {returning} {returning|objeto ha|objetos han} vuelto, {lost} ya no {lost|está|están}, {orphaned} {orphaned|pod perdió|pods perdieron} su registro</translation>
    </message>
    <message>
        <source>loses the Lease: {reason}</source>
        <translation>pierde el Lease: {reason}</translation>
    </message>
    <message>
        <source>gets the image {image} instead of {before}</source>
        <translation>pasa a usar la imagen {image} en lugar de {before}</translation>
    </message>
    <message>
        <source>is changed (a new spec)</source>
        <translation>cambia (spec nueva)</translation>
    </message>
    <message>
        <source>is created for {to} {to|pod|pods}</source>
        <translation>se crea para {to} {to|pod|pods}</translation>
    </message>
    <message>
        <source>goes from {from} to {to} {to|pod|pods}</source>
        <translation>pasa de {from} a {to} {to|pod|pods}</translation>
    </message>
    <message>
        <source>wants {to} {to|pod|pods} instead of {from}</source>
        <translation>quiere {to} {to|pod|pods} en lugar de {from}</translation>
    </message>
    <message>
        <source>has {available} of {replicas} {replicas|pod|pods} available</source>
        <translation>tiene {available} de {replicas} {replicas|pod disponible|pods disponibles}</translation>
    </message>
    <message>
        <source>goes to {node} with {points} points ({feasible} {feasible|node fits|nodes fit})</source>
        <translation>va a {node} con {points} puntos ({feasible} {feasible|nodo sirve|nodos sirven})</translation>
    </message>
    <message>
        <source>is noticed by its kubelet</source>
        <translation>llega a conocimiento de su kubelet</translation>
    </message>
    <message>
        <source>restarts its container {container} (restart {restarts})</source>
        <translation>reinicia su contenedor {container} (reinicio {restarts})</translation>
    </message>
    <message>
        <source>finishes its init container {container} with exit code {code}, as the model assumes</source>
        <translation>termina su contenedor init {container} con el código {code}, como supone el modelo</translation>
    </message>
    <message>
        <source>finishes its container {container} with exit code {code}, as the model assumes</source>
        <translation>termina su contenedor {container} con el código {code}, como supone el modelo</translation>
    </message>
    <message>
        <source>reports that its init container {container} ended with exit code {code}</source>
        <translation>avisa de que su contenedor init {container} terminó con el código {code}</translation>
    </message>
    <message>
        <source>reports that its container {container} ended with exit code {code}</source>
        <translation>avisa de que su contenedor {container} terminó con el código {code}</translation>
    </message>
    <message>
        <source>waits until {until} before it tries again ({reason})</source>
        <translation>espera hasta {until} antes de reintentarlo ({reason})</translation>
    </message>
    <message>
        <source>all get an answer again, after {count} failed {count|visit|visits}</source>
        <translation>vuelven a recibir respuesta, tras {count} {count|visita fallida|visitas fallidas}</translation>
    </message>
    <message>
        <source>is asked to stop (SIGTERM)</source>
        <translation>recibe la orden de parar (SIGTERM)</translation>
    </message>
    <message>
        <source>is being deleted (Terminating)</source>
        <translation>se está borrando (Terminating)</translation>
    </message>
    <message>
        <source>is stopped, because the API server no longer knows it</source>
        <translation>se para, porque el API server ya no lo conoce</translation>
    </message>
    <message>
        <source>{verb}; the API server warns: {warnings}</source>
        <translation>{verb}; el API server avisa: {warnings}</translation>
    </message>
    <message>
        <source>cannot start: {reason}</source>
        <translation>no puede arrancar: {reason}</translation>
    </message>
    <message>
        <source>has its new size</source>
        <translation>tiene su nuevo tamaño</translation>
    </message>
    <message>
        <source>keeps its size: {message}</source>
        <translation>conserva su tamaño: {message}</translation>
    </message>
</context>
<context>
    <name>Board</name>
    <message>
        <source>most fail</source>
        <translation>con fallos</translation>
    </message>
    <message>
        <source>There is no application yet.</source>
        <translation>Aún no hay ninguna aplicación.</translation>
    </message>
    <message>
        <source>Drag a Deployment from the palette to here, or open manifests with Ctrl+O.</source>
        <translation>Arrastra hasta aquí un Deployment de la paleta, o abre manifiestos con Ctrl+O.</translation>
    </message>
    <message>
        <source>asks</source>
        <translation>pide</translation>
    </message>
    <message>
        <source>Visitors</source>
        <translation>Visitantes</translation>
    </message>
    <message>
        <source>all else</source>
        <translation>lo demás</translation>
    </message>
    <message>
        <source>{n} per s fail</source>
        <translation>{n} por s fallan</translation>
    </message>
    <message>
        <source>{n} per s</source>
        <translation>{n} por s</translation>
    </message>
    <message>
        <source>{ready} of {wanted}</source>
        <translation>{ready} de {wanted}</translation>
    </message>
    <message>
        <source>namespace</source>
        <translation>namespace</translation>
    </message>
    <message>
        <source>{n} workload</source>
        <translation>{n} carga</translation>
    </message>
    <message>
        <source>{n} workloads</source>
        <translation>{n} cargas</translation>
    </message>
    <message>
        <source>{n} Service</source>
        <translation>{n} Service</translation>
    </message>
    <message>
        <source>{n} Services</source>
        <translation>{n} Services</translation>
    </message>
    <message>
        <source>{ready} of {wanted} ready</source>
        <translation>{ready} de {wanted} listos</translation>
    </message>
    <message>
        <source>{n} problem</source>
        <translation>{n} problema</translation>
    </message>
    <message>
        <source>{n} problems</source>
        <translation>{n} problemas</translation>
    </message>
    <message>
        <source>env</source>
        <translation>entorno</translation>
    </message>
    <message>
        <source>files</source>
        <translation>archivos</translation>
    </message>
    <message>
        <source>pull</source>
        <translation>descarga</translation>
    </message>
    <message>
        <source>no volume</source>
        <translation>sin volumen</translation>
    </message>
    <message>
        <source>headless</source>
        <translation>headless</translation>
    </message>
    <message>
        <source>image {tag}</source>
        <translation>imagen {tag}</translation>
    </message>
    <message>
        <source>{n} endpoint</source>
        <translation>{n} endpoint</translation>
    </message>
    <message>
        <source>{n} endpoints</source>
        <translation>{n} endpoints</translation>
    </message>
    <message>
        <source>no endpoint</source>
        <translation>sin endpoints</translation>
    </message>
    <message>
        <source>No Service leads here</source>
        <translation>Ningún Service lleva aquí</translation>
    </message>
    <message>
        <source>{ready} of {wanted} done</source>
        <translation>{ready} de {wanted} listos</translation>
    </message>
    <message>
        <source>waits</source>
        <translation>espera</translation>
    </message>
    <message>
        <source>runs now</source>
        <translation>en marcha</translation>
    </message>
    <message>
        <source>runs once</source>
        <translation>una sola vez</translation>
    </message>
    <message>
        <source>on schedule</source>
        <translation>según horario</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>uno por nodo</translation>
    </message>
    <message>
        <source>{least} to {most}, at {aim}</source>
        <translation>{least} a {most}, al {aim}</translation>
    </message>
    <message>
        <source>In no group</source>
        <translation>Sin grupo</translation>
    </message>
    <message>
        <source>There are too many calls to draw. Select a workload to see its calls.</source>
        <translation>Hay demasiadas llamadas para dibujarlas. Selecciona una carga para ver las suyas.</translation>
    </message>
    <message>
        <source>{name} is not in the diagram.</source>
        <translation>{name} no está en el diagrama.</translation>
    </message>
    <message>
        <source>{n} callers</source>
        <translation>{n} lo llaman</translation>
    </message>
    <message>
        <source>port {port}</source>
        <translation>puerto {port}</translation>
    </message>
    <message>
        <source>its pods</source>
        <translation>sus pods</translation>
    </message>
    <message>
        <source>external</source>
        <translation>externo</translation>
    </message>
    <message>
        <source>{n} calls are blocked</source>
        <translation>{n} llamadas bloqueadas</translation>
    </message>
    <message>
        <source>No known call</source>
        <translation>Sin llamadas conocidas</translation>
    </message>
    <message>
        <source>each calls each</source>
        <translation>cada uno llama a cada uno</translation>
    </message>
    <message>
        <source>calls</source>
        <translation>llama a</translation>
    </message>
    <message>
        <source>calls, at this port</source>
        <translation>llama a este puerto</translation>
    </message>
    <message>
        <source>guessed</source>
        <translation>supuesta</translation>
    </message>
    <message>
        <source>fails</source>
        <translation>falla</translation>
    </message>
    <message>
        <source>pod</source>
        <translation>pod</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>no está listo</translation>
    </message>
    <message>
        <source>entry</source>
        <translation>entrada</translation>
    </message>
    <message>
        <source>store</source>
        <translation>almacén</translation>
    </message>
    <message>
        <source>queue</source>
        <translation>cola</translation>
    </message>
    <message>
        <source>etcd&apos;s leader</source>
        <translation>líder de etcd</translation>
    </message>
    <message>
        <source>holds the Lease; the others stand by</source>
        <translation>tiene el Lease; los demás esperan</translation>
    </message>
    <message>
        <source>does not run</source>
        <translation>no se ejecuta</translation>
    </message>
    <message>
        <source>the leader copies every change</source>
        <translation>el líder copia cada cambio</translation>
    </message>
    <message>
        <source>sends requests</source>
        <translation>envía peticiones</translation>
    </message>
    <message>
        <source>Virtual network</source>
        <translation>Red virtual</translation>
    </message>
    <message>
        <source>kubelets watch and report</source>
        <translation>los kubelets vigilan e informan</translation>
    </message>
    <message>
        <source>{n} more workers</source>
        <translation>{n} workers más</translation>
    </message>
    <message>
        <source>off</source>
        <translation>apagada</translation>
    </message>
    <message>
        <source>gone</source>
        <translation>ya no está</translation>
    </message>
    <message>
        <source>no cable</source>
        <translation>sin cable</translation>
    </message>
    <message>
        <source>cordoned</source>
        <translation>acordonado</translation>
    </message>
    <message>
        <source>Entry</source>
        <translation>Entrada</translation>
    </message>
    <message>
        <source>Inside</source>
        <translation>Interior</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Datos</translation>
    </message>
    <message>
        <source>Names are shown without “{prefix}”.</source>
        <translation>Los nombres se muestran sin «{prefix}».</translation>
    </message>
    <message>
        <source>Names are shown without the ending “{ending}”.</source>
        <translation>Los nombres se muestran sin el final «{ending}».</translation>
    </message>
    <message>
        <source>Names are shown without “{prefix}” and “{ending}”.</source>
        <translation>Los nombres se muestran sin «{prefix}» ni «{ending}».</translation>
    </message>
    <message>
        <source>no Service</source>
        <translation>sin Service</translation>
    </message>
    <message>
        <source>Unless marked, each part is a {kind} of one pod, behind a Service.</source>
        <translation>Salvo indicación, cada parte es un {kind} de un pod, tras un Service.</translation>
    </message>
    <message>
        <source>Unless marked, each part is a {kind} of one pod.</source>
        <translation>Salvo indicación, cada parte es un {kind} de un pod.</translation>
    </message>
    <message>
        <source>Unless marked, each part is a {kind} behind a Service.</source>
        <translation>Salvo indicación, cada parte es un {kind} tras un Service.</translation>
    </message>
    <message>
        <source>Unless marked, each part is a {kind}.</source>
        <translation>Salvo indicación, cada parte es un {kind}.</translation>
    </message>
    <message>
        <source>The usual image tag is {tag}.</source>
        <translation>La etiqueta habitual de imagen es {tag}.</translation>
    </message>
    <message>
        <source>volume</source>
        <translation>volumen</translation>
    </message>
    <message>
        <source>{least} to {most} pods</source>
        <translation>de {least} a {most} pods</translation>
    </message>
    <message>
        <source>every host</source>
        <translation>cualquier host</translation>
    </message>
    <message>
        <source>no such Service</source>
        <translation>no existe tal Service</translation>
    </message>
    <message>
        <source>{n} part</source>
        <translation>{n} parte</translation>
    </message>
    <message>
        <source>{n} parts</source>
        <translation>{n} partes</translation>
    </message>
    <message>
        <source>holds the Lease</source>
        <translation>tiene el Lease</translation>
    </message>
    <message>
        <source>stands by</source>
        <translation>en espera</translation>
    </message>
    <message>
        <source>works</source>
        <translation>funciona</translation>
    </message>
    <message>
        <source>only its record</source>
        <translation>solo su registro</translation>
    </message>
    <message>
        <source>etcd&apos;s records</source>
        <translation>registros de etcd</translation>
    </message>
    <message>
        <source>no record</source>
        <translation>sin registro</translation>
    </message>
    <message>
        <source>no node:</source>
        <translation>sin nodo:</translation>
    </message>
    <message>
        <source>Each panel marks what has changed. The rest is pale.</source>
        <translation>Cada viñeta marca lo que ha cambiado. El resto está atenuado.</translation>
    </message>
    <message>
        <source>run by an operator</source>
        <translation>lo ejecuta un operador</translation>
    </message>
    <message>
        <source>No call between these workloads is known.</source>
        <translation>No se conoce ninguna llamada entre estas cargas de trabajo.</translation>
    </message>
    <message>
        <source>cut off</source>
        <translation>aislado</translation>
    </message>
    <message>
        <source>API server</source>
        <translation>API server</translation>
    </message>
    <message>
        <source>no pod</source>
        <translation>sin pods</translation>
    </message>
    <message>
        <source>likely call</source>
        <translation>llamada probable</translation>
    </message>
    <message>
        <source>Every call between these workloads is a guess.</source>
        <translation>Todas las llamadas entre estas cargas son supuestas.</translation>
    </message>
    <message>
        <source>Workloads are shown by name only.</source>
        <translation>Las cargas se muestran solo por su nombre.</translation>
    </message>
    <message>
        <source>{n} more workloads</source>
        <translation>{n} cargas más</translation>
    </message>
    <message>
        <source>Desired state</source>
        <translation>Estado deseado</translation>
    </message>
    <message>
        <source>Running on the workers</source>
        <translation>En marcha en los workers</translation>
    </message>
    <message>
        <source>{n} of {all}</source>
        <translation>{n} de {all}</translation>
    </message>
    <message>
        <source>No call is known besides those drawn.</source>
        <translation>No se conocen más llamadas que las dibujadas.</translation>
    </message>
    <message>
        <source>{one} and {other} each call {a} and {b}</source>
        <translation>{one} y {other} llaman a {a} y a {b}</translation>
    </message>
    <message>
        <source>one pod per node</source>
        <translation>un pod por nodo</translation>
    </message>
    <message>
        <source>calls webhooks</source>
        <translation>llama a webhooks</translation>
    </message>
    <message>
        <source>No call shown</source>
        <translation>Sin llamadas mostradas</translation>
    </message>
    <message>
        <source>Not shown: {parts}</source>
        <translation>No se muestran: {parts}</translation>
    </message>
    <message>
        <source>The only calls found go to stores.</source>
        <translation>Las únicas llamadas halladas van a almacenes.</translation>
    </message>
    <message>
        <source>scrapes metrics</source>
        <translation>lee métricas</translation>
    </message>
    <message>
        <source>No call is known. Stores are matched to their owners by name.</source>
        <translation>No se conoce ninguna llamada. Los almacenes se asocian a sus dueños por el nombre.</translation>
    </message>
    <message>
        <source>Service only</source>
        <translation>solo un Service</translation>
    </message>
    <message>
        <source>No other known call</source>
        <translation>Sin otras llamadas conocidas</translation>
    </message>
    <message>
        <source>calls {n} parts</source>
        <translation>llama a {n} partes</translation>
    </message>
    <message>
        <source>called by {n} parts</source>
        <translation>lo llaman {n} partes</translation>
    </message>
    <message>
        <source>{entry} path {path}</source>
        <translation>ruta {path} de {entry}</translation>
    </message>
    <message>
        <source>Inside, each with its own store</source>
        <translation>Interior, cada una con su propio almacén</translation>
    </message>
    <message>
        <source>Monitoring, without its lines to the rest</source>
        <translation>Supervisión, sin sus líneas hacia el resto</translation>
    </message>
    <message>
        <source>Monitoring and shared parts, without their lines to the rest</source>
        <translation>Supervisión y partes compartidas, sin sus líneas hacia el resto</translation>
    </message>
    <message>
        <source>Shared parts, without their lines to the rest</source>
        <translation>Partes compartidas, sin sus líneas hacia el resto</translation>
    </message>
    <message>
        <source>calls {n} more parts</source>
        <translation>llama a {n} partes más</translation>
    </message>
    <message>
        <source>calls {n} more part</source>
        <translation>llama a {n} parte más</translation>
    </message>
    <message>
        <source>calls {n} part</source>
        <translation>llama a {n} parte</translation>
    </message>
    <message>
        <source>called by {n} part</source>
        <translation>lo llama {n} parte</translation>
    </message>
    <message>
        <source>guessed from a NetworkPolicy</source>
        <translation>supuesta por una NetworkPolicy</translation>
    </message>
    <message>
        <source>Service without pods</source>
        <translation>Service sin pods</translation>
    </message>
    <message>
        <source>not in the manifests</source>
        <translation>sin manifiesto</translation>
    </message>
    <message>
        <source>from {callers} and</source>
        <translation>de {callers} y</translation>
    </message>
    <message>
        <source>guessed by name</source>
        <translation>supuesta por el nombre</translation>
    </message>
    <message>
        <source>has its own store</source>
        <translation>tiene su propio almacén</translation>
    </message>
    <message>
        <source>{size} per pod</source>
        <translation>{size} por pod</translation>
    </message>
    <message>
        <source>{n} more</source>
        <translation>{n} más</translation>
    </message>
    <message>
        <source>called by {part}</source>
        <translation>lo llama {part}</translation>
    </message>
    <message>
        <source>not in the namespace {ns}</source>
        <translation>no está en el namespace {ns}</translation>
    </message>
    <message>
        <source>calls {parts}</source>
        <translation>llama a {parts}</translation>
    </message>
    <message>
        <source>etcd has no majority: it needs {needed} of {members} members</source>
        <translation>etcd no tiene mayoría: necesita {needed} de {members} miembros</translation>
    </message>
    <message>
        <source>container runtime</source>
        <translation>container runtime</translation>
    </message>
    <message>
        <source>About {name}</source>
        <translation>Sobre {name}</translation>
    </message>
</context>
<context>
    <name>CanvasText</name>
    <message>
        <source>%1 of %2 votes · %3 needed</source>
        <translation>%1 de %2 votos · hacen falta %3</translation>
    </message>
    <message>
        <source>no leader · %1 must agree</source>
        <translation>sin líder · necesita %1</translation>
    </message>
    <message>
        <source>Waiting for a node: %1 pods</source>
        <translation>Esperan nodo: %1 pods</translation>
    </message>
    <message>
        <source>Waiting for a node</source>
        <translation>Esperan un nodo</translation>
    </message>
    <message>
        <source>Snapshots: %1</source>
        <translation>Snapshots: %1</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>Snapshot %1, %2, taken at %3; drag it onto the control plane to restore it</source>
        <translation>Snapshot %1, %2, tomado a las %3; arrástralo al control plane para restaurarlo</translation>
    </message>
    <message>
        <source>has power</source>
        <translation>tiene corriente</translation>
    </message>
    <message>
        <source>has no power</source>
        <translation>no tiene corriente</translation>
    </message>
    <message>
        <source>its cable is out</source>
        <translation>su cable está fuera</translation>
    </message>
    <message>
        <source>not a Node yet</source>
        <translation>aún no es un Node</translation>
    </message>
    <message>
        <source>the API says Ready</source>
        <translation>la API dice Ready</translation>
    </message>
    <message>
        <source>the API says NotReady</source>
        <translation>la API dice NotReady</translation>
    </message>
    <message>
        <source>cordoned</source>
        <translation>en cordon</translation>
    </message>
    <message>
        <source>NotReady</source>
        <translation>NotReady</translation>
    </message>
    <message>
        <source>Cordoned</source>
        <translation>Cordon</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Ready</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>líder</translation>
    </message>
    <message>
        <source>You · kubectl</source>
        <translation>Tú · kubectl</translation>
    </message>
    <message>
        <source>zone %1</source>
        <translation>zona %1</translation>
    </message>
    <message>
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message>
        <source>API server</source>
        <translation>API server</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>Scheduler</translation>
    </message>
    <message>
        <source>Controller Manager</source>
        <translation>Controller Manager</translation>
    </message>
    <message>
        <source>kubelet</source>
        <translation>kubelet</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Balanceador</translation>
    </message>
    <message>
        <source>kubectl</source>
        <translation>kubectl</translation>
    </message>
    <message>
        <source>API</source>
        <translation>API</translation>
    </message>
    <message>
        <source>Controllers</source>
        <translation>Controllers</translation>
    </message>
    <message>
        <source>chooses the worker</source>
        <translation>elige el worker</translation>
    </message>
    <message>
        <source>you</source>
        <translation>tú</translation>
    </message>
    <message>
        <source>not running</source>
        <translation>no se ejecuta</translation>
    </message>
    <message>
        <source>candidate, term %1</source>
        <translation>candidato, mandato %1</translation>
    </message>
    <message>
        <source>asks: would I win?</source>
        <translation>pregunta: ¿ganaría?</translation>
    </message>
    <message>
        <source>knows no leader</source>
        <translation>no conoce líder</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>no está listo</translation>
    </message>
    <message>
        <source>runs, but has no record in the API</source>
        <translation>se ejecuta, pero no tiene registro en la API</translation>
    </message>
    <message>
        <source>waits for a node</source>
        <translation>espera un nodo</translation>
    </message>
    <message>
        <source>starts</source>
        <translation>arranca</translation>
    </message>
    <message>
        <source>runs, not ready yet</source>
        <translation>en marcha, no listo</translation>
    </message>
    <message>
        <source>Terminating</source>
        <translation>Terminating</translation>
    </message>
    <message>
        <source>Succeeded</source>
        <translation>Succeeded</translation>
    </message>
    <message>
        <source>Failed</source>
        <translation>Failed</translation>
    </message>
    <message>
        <source>replaced in %1</source>
        <translation>relevo en %1</translation>
    </message>
    <message>
        <source>Lease free in %1</source>
        <translation>Lease libre en %1</translation>
    </message>
    <message>
        <source>rev %1</source>
        <translation>rev %1</translation>
    </message>
    <message>
        <source>Virtual network</source>
        <translation>Red virtual</translation>
    </message>
    <message>
        <source>Snapshot %1</source>
        <translation>Snapshot %1</translation>
    </message>
    <message>
        <source>Fault %1</source>
        <translation>Fallo %1</translation>
    </message>
    <message>
        <source>cut</source>
        <translation>corte</translation>
    </message>
    <message>
        <source>no power</source>
        <translation>sin corriente</translation>
    </message>
    <message>
        <source>cable out</source>
        <translation>sin cable</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>parado</translation>
    </message>
    <message>
        <source>a Node object without a machine</source>
        <translation>un objeto Node sin máquina</translation>
    </message>
    <message>
        <source>no machine</source>
        <translation>sin máquina</translation>
    </message>
    <message>
        <source>%1: the cluster counts %2, really running %3</source>
        <translation>%1: el clúster cuenta %2, en marcha de verdad %3</translation>
    </message>
    <message>
        <source>Rolling update of %1: %2 old, %3 new, %4 available; at least %5, at most %6 pods</source>
        <translation>Actualización progresiva de %1: %2 viejos, %3 nuevos, %4 disponibles; al menos %5 y como mucho %6 pods</translation>
    </message>
    <message>
        <source>%1: the cluster counts %2</source>
        <translation>%1: el clúster cuenta %2</translation>
    </message>
    <message>
        <source>really running %1</source>
        <translation>en marcha de verdad: %1</translation>
    </message>
    <message>
        <source>only %1 of %2 · %3 needed</source>
        <translation>solo %1 de %2 · necesita %3</translation>
    </message>
    <message>
        <source>its etcd member leaves first</source>
        <translation>primero sale su miembro de etcd</translation>
    </message>
    <message>
        <source>leaving</source>
        <translation>saliendo</translation>
    </message>
    <message>
        <source>learner: no vote yet</source>
        <translation>aprendiz: aún sin voto</translation>
    </message>
    <message>
        <source>believes it leads</source>
        <translation>cree que lidera</translation>
    </message>
    <message>
        <source>%1: %2 available; empty ReplicaSets of %3 are kept as the way back</source>
        <translation>%1: %2 disponibles; se guardan los ReplicaSets vacíos de %3 como camino de vuelta</translation>
    </message>
    <message>
        <source>without %1</source>
        <translation>sin %1</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>%1 of %2 votes</source>
        <translation>%1 de %2 votos</translation>
    </message>
    <message>
        <source>only %1 of %2</source>
        <translation>solo %1 de %2</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>sin líder</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Esperan</translation>
    </message>
    <message>
        <source>a request waits here</source>
        <translation>aquí espera una petición</translation>
    </message>
    <message>
        <source>You</source>
        <translation>Tú</translation>
    </message>
    <message>
        <source>%1 · %2 must agree</source>
        <translation>%1 · necesita %2</translation>
    </message>
    <message>
        <source>%1 of %2 · %3 needed</source>
        <translation>%1 de %2 · mínimo %3</translation>
    </message>
    <message>
        <source>two believe they lead · term %1 does</source>
        <translation>dos creen liderar · lidera el mandato %1</translation>
    </message>
    <message>
        <source>two crowns · term %1 leads</source>
        <translation>dos coronas · lidera el mandato %1</translation>
    </message>
    <message>
        <source>two crowns</source>
        <translation>dos coronas</translation>
    </message>
    <message>
        <source>believes: term %1</source>
        <translation>cree: mandato %1</translation>
    </message>
    <message>
        <source>asks again, %1 of %2</source>
        <extracomment>%1 how often it has asked again, %2 how often it may</extracomment>
        <translation>vuelve a pedir, %1 de %2</translation>
    </message>
    <message>
        <source>the machine is off</source>
        <translation>la máquina está apagada</translation>
    </message>
    <message>
        <source>ended for good</source>
        <translation>no vuelve a arrancar</translation>
    </message>
    <message>
        <source>a heartbeat is missing</source>
        <translation>falta un latido</translation>
    </message>
    <message>
        <source>Manager</source>
        <translation>Manager</translation>
    </message>
    <message>
        <source>%1 vote, %2 learning · %3 must agree</source>
        <translation>con voto: %1, sin voto: %2 · necesita %3</translation>
    </message>
    <message>
        <source>%1 vote, %2 learning</source>
        <translation>con voto: %1, sin voto: %2</translation>
    </message>
    <message>
        <source>%1 + %2 · %3 must agree</source>
        <translation>%1 + %2 · necesita %3</translation>
    </message>
    <message>
        <source>%1 + %2</source>
        <translation>%1 + %2</translation>
    </message>
    <message>
        <source>has a node</source>
        <translation>tiene nodo</translation>
    </message>
    <message>
        <source>etcd has no leader</source>
        <translation>etcd no tiene líder</translation>
    </message>
    <message>
        <source>%1: %2 of %3</source>
        <translation>%1: %2 de %3</translation>
    </message>
    <message>
        <source>none</source>
        <translation>ninguno</translation>
    </message>
    <message>
        <source>%1 ready</source>
        <translation>listas: %1</translation>
    </message>
    <message>
        <source>Control plane</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Cargas</translation>
    </message>
    <message>
        <source>%1: %2 are counted</source>
        <translation>%1: cuentan %2</translation>
    </message>
    <message>
        <source>%1 are counted</source>
        <translation>cuentan %1</translation>
    </message>
    <message>
        <source>%1 pods → %2</source>
        <translation>%1 pods → %2</translation>
    </message>
    <message>
        <source>one per node</source>
        <translation>uno por nodo</translation>
    </message>
    <message>
        <source>suspended</source>
        <translation>suspendido</translation>
    </message>
    <message>
        <source>runs now</source>
        <translation>en marcha</translation>
    </message>
    <message>
        <source>never again</source>
        <translation>nunca más</translation>
    </message>
    <message>
        <source>again in %1</source>
        <translation>otra vez en %1</translation>
    </message>
    <message>
        <source>%1 h %2 min</source>
        <translation>%1 h %2 min</translation>
    </message>
    <message>
        <source>%1 d %2 h</source>
        <translation>%1 d %2 h</translation>
    </message>
    <message>
        <source>every hour</source>
        <translation>cada hora</translation>
    </message>
    <message>
        <source>every day at %1</source>
        <translation>cada día a las %1</translation>
    </message>
    <message>
        <source>every minute</source>
        <translation>cada minuto</translation>
    </message>
    <message>
        <source>every %1 min</source>
        <translation>cada %1 min</translation>
    </message>
    <message>
        <source>%1 answered</source>
        <translation>%1 con respuesta</translation>
    </message>
    <message>
        <source>%1 per s · %2 answered</source>
        <translation>%1 por s · %2 con respuesta</translation>
    </message>
    <message>
        <source>no Services</source>
        <translation>ningún Service</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>Tráfico</translation>
    </message>
    <message>
        <source>Services: %1</source>
        <translation>Services: %1</translation>
    </message>
    <message>
        <source>dns</source>
        <translation>dns</translation>
    </message>
    <message>
        <source>knows %1 Services</source>
        <translation>conoce %1 Services</translation>
    </message>
    <message>
        <source>%1 Services</source>
        <translation>%1 Services</translation>
    </message>
    <message>
        <source>no pod</source>
        <translation>ningún pod</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>sin respuesta</translation>
    </message>
    <message>
        <source>no answer yet, gives up in %1 s</source>
        <translation>aún sin respuesta, desiste en %1 s</translation>
    </message>
    <message>
        <source>to %1</source>
        <translation>a %1</translation>
    </message>
    <message>
        <source>one request</source>
        <translation>una petición</translation>
    </message>
    <message>
        <source>%1 per s</source>
        <translation>%1 por s</translation>
    </message>
    <message>
        <source>Visitors</source>
        <translation>Visitantes</translation>
    </message>
    <message>
        <source>asks</source>
        <translation>pide</translation>
    </message>
    <message>
        <source>%1: %2 counted, %3 run</source>
        <translation>%1: cuentan %2, pero hay %3</translation>
    </message>
    <message>
        <source>%1 counted, %2 run</source>
        <translation>cuentan %1, pero hay %2</translation>
    </message>
    <message>
        <source>namespace %1</source>
        <translation>namespace %1</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 más</translation>
    </message>
    <message>
        <source>knows 1 Service</source>
        <translation>conoce 1 Service</translation>
    </message>
    <message>
        <source>1 Service</source>
        <translation>1 Service</translation>
    </message>
    <message>
        <source>CPU %1 % · Memory %2 %</source>
        <translation>CPU %1 % · Memoria %2 %</translation>
    </message>
    <message>
        <source>empty</source>
        <translation>vacía</translation>
    </message>
    <message>
        <source>1 namespace</source>
        <translation>1 namespace</translation>
    </message>
    <message>
        <source>%1 namespaces</source>
        <translation>%1 namespaces</translation>
    </message>
    <message>
        <source>1 problem</source>
        <translation>1 problema</translation>
    </message>
    <message>
        <source>%1 problems</source>
        <translation>%1 problemas</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
    <message>
        <source>%1 leads to %2</source>
        <translation>%1 lleva a %2</translation>
    </message>
    <message>
        <source>%1 selects the pods of %2</source>
        <translation>%1 selecciona los pods de %2</translation>
    </message>
    <message>
        <source>%1 asks %2</source>
        <translation>%1 pregunta a %2</translation>
    </message>
    <message>
        <source>%1 uses %2</source>
        <translation>%1 usa %2</translation>
    </message>
    <message>
        <source>off</source>
        <translation>apagada</translation>
    </message>
    <message>
        <source>a note</source>
        <translation>una nota</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Nota</translation>
    </message>
    <message>
        <source>Note on %1</source>
        <translation>Nota sobre %1</translation>
    </message>
    <message>
        <source>Frame</source>
        <translation>Marco</translation>
    </message>
    <message>
        <source>Frame around %1</source>
        <translation>Marco alrededor de %1</translation>
    </message>
    <message>
        <source>Arrow from %1 to %2</source>
        <translation>Flecha de %1 a %2</translation>
    </message>
    <message>
        <source>Arrow</source>
        <translation>Flecha</translation>
    </message>
    <message>
        <source>Arrow at %1</source>
        <translation>Flecha hacia %1</translation>
    </message>
    <message>
        <source>Problem of %1</source>
        <translation>Problema de %1</translation>
    </message>
    <message>
        <source>Hide its ReplicaSets</source>
        <translation>Ocultar sus ReplicaSets</translation>
    </message>
    <message>
        <source>Keep its ReplicaSets open after the rollout</source>
        <translation>Dejar sus ReplicaSets a la vista tras el rollout</translation>
    </message>
    <message>
        <source>Show its ReplicaSets</source>
        <translation>Mostrar sus ReplicaSets</translation>
    </message>
    <message>
        <source>Key O: %1</source>
        <translation>Tecla O: %1</translation>
    </message>
    <message>
        <source>full</source>
        <translation>lleno</translation>
    </message>
    <message>
        <source>taint %1</source>
        <translation>taint %1</translation>
    </message>
    <message>
        <source>A bar stands for many nodes.</source>
        <translation>Una barra representa muchos nodos.</translation>
    </message>
    <message>
        <source>Zoom in to see them.</source>
        <translation>Amplía para verlos.</translation>
    </message>
    <message>
        <source>Zoom in to see its pods.</source>
        <translation>Amplía para ver sus pods.</translation>
    </message>
    <message>
        <source>all workers</source>
        <translation>todos los workers</translation>
    </message>
    <message>
        <source>no zone</source>
        <translation>sin zona</translation>
    </message>
    <message>
        <source>%1 NotReady</source>
        <translation>%1 NotReady</translation>
    </message>
    <message>
        <source>%1 without power</source>
        <translation>%1 sin corriente</translation>
    </message>
    <message>
        <source>CPU requested</source>
        <translation>CPU reservada</translation>
    </message>
    <message>
        <source>Memory requested</source>
        <translation>Memoria reservada</translation>
    </message>
    <message>
        <source>Mem.</source>
        <translation>Mem.</translation>
    </message>
    <message>
        <source>Places for pods taken</source>
        <translation>Plazas de pods ocupadas</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Pods</translation>
    </message>
    <message numerus="yes">
        <source>%n pools</source>
        <translation>
            <numerusform>%n grupo</numerusform>
            <numerusform>%n grupos</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n more pools</source>
        <translation>
            <numerusform>%n grupo más</numerusform>
            <numerusform>%n grupos más</numerusform>
        </translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 nodo</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 nodos</translation>
    </message>
    <message>
        <source>1 pod</source>
        <translation>1 pod</translation>
    </message>
    <message>
        <source>%1 pods</source>
        <translation>%1 pods</translation>
    </message>
    <message>
        <source>requested</source>
        <translation>reservado</translation>
    </message>
    <message>
        <source>silent (NotReady)</source>
        <translation>en silencio (NotReady)</translation>
    </message>
    <message>
        <source>cut off</source>
        <translation>aislado</translation>
    </message>
    <message>
        <source>has a fault</source>
        <translation>tiene un fallo</translation>
    </message>
    <message>
        <source>has a taint</source>
        <translation>tiene un taint</translation>
    </message>
    <message>
        <source>%1/s</source>
        <translation>%1/s</translation>
    </message>
    <message>
        <source>a policy keeps them from %1</source>
        <translation>una política no las deja llegar a %1</translation>
    </message>
    <message>
        <source>a policy keeps %1 from calling</source>
        <translation>una política impide que %1 llame</translation>
    </message>
    <message>
        <source>the Service %1 has no pod for them</source>
        <translation>el Service %1 no tiene pods listos</translation>
    </message>
    <message>
        <source>DNS does not answer</source>
        <translation>el DNS no responde</translation>
    </message>
    <message>
        <source>no worker answers</source>
        <translation>ningún worker responde</translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <translation>%1 no responde</translation>
    </message>
    <message>
        <source>loses %1</source>
        <translation>pierde %1</translation>
    </message>
    <message>
        <source>1 dot = %1 visits</source>
        <translation>1 punto = %1 visitas</translation>
    </message>
    <message>
        <source>%1 lost</source>
        <translation>Se pierden %1</translation>
    </message>
    <message>
        <source>Requested: CPU %1 % · Memory %2 %</source>
        <translation>Solicitado: CPU %1 % · Memoria %2 %</translation>
    </message>
    <message>
        <source>CPU %1 % · Mem %2 %</source>
        <translation>CPU %1 % · Mem. %2 %</translation>
    </message>
    <message>
        <source>quota full: %1</source>
        <translation>cuota llena: %1</translation>
    </message>
    <message>
        <source>quota: %1</source>
        <translation>cuota: %1</translation>
    </message>
    <message>
        <source>no workloads</source>
        <translation>sin cargas de trabajo</translation>
    </message>
    <message>
        <source>available</source>
        <translation>disponibles</translation>
    </message>
    <message>
        <source>Older ones: %1</source>
        <translation>Más antiguos: %1</translation>
    </message>
    <message>
        <source>was %1</source>
        <translation>antes %1</translation>
    </message>
    <message>
        <source>1 pod → %1</source>
        <translation>1 pod → %1</translation>
    </message>
    <message>
        <source>%1 of %2 done</source>
        <translation>%1 de %2 hechos</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>terminado</translation>
    </message>
    <message>
        <source>about to start</source>
        <translation>por empezar</translation>
    </message>
    <message>
        <source>static pod</source>
        <translation>pod estático</translation>
    </message>
    <message>
        <source>no node suits it</source>
        <translation>ningún nodo le sirve</translation>
    </message>
    <message>
        <source>scaled to 0</source>
        <translation>escalado a 0</translation>
    </message>
    <message>
        <source>%1 → 0</source>
        <translation>%1 → 0</translation>
    </message>
    <message>
        <source>0 pods</source>
        <translation>0 pods</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>puerto %1</translation>
    </message>
    <message>
        <source>ports %1</source>
        <translation>puertos %1</translation>
    </message>
    <message>
        <source>headless: no address</source>
        <translation>headless: sin dirección</translation>
    </message>
    <message>
        <source>any host</source>
        <translation>cualquier host</translation>
    </message>
    <message>
        <source>ask</source>
        <translation>piden</translation>
    </message>
    <message>
        <source>arrows that are left out: %1</source>
        <translation>flechas omitidas: %1</translation>
    </message>
    <message>
        <source>init container</source>
        <translation>contenedor init</translation>
    </message>
    <message>
        <source>sidecar</source>
        <translation>sidecar</translation>
    </message>
    <message>
        <source>container</source>
        <translation>contenedor</translation>
    </message>
    <message>
        <source>waits for its turn</source>
        <translation>espera su turno</translation>
    </message>
    <message>
        <source>runs and is ready</source>
        <translation>en marcha y listo</translation>
    </message>
    <message>
        <source>has done its work</source>
        <translation>ya hizo su trabajo</translation>
    </message>
    <message>
        <source>does not run</source>
        <translation>no se ejecuta</translation>
    </message>
    <message>
        <source>restarted once</source>
        <translation>reiniciado una vez</translation>
    </message>
    <message>
        <source>restarted %1 times</source>
        <translation>reiniciado %1 veces</translation>
    </message>
    <message>
        <source>v%1, an old version</source>
        <translation>v%1, una versión antigua</translation>
    </message>
    <message>
        <source>v%1, the newest version</source>
        <translation>v%1, la versión más nueva</translation>
    </message>
    <message>
        <source>keeps its data in the claim %1</source>
        <translation>guarda sus datos en el claim %1</translation>
    </message>
    <message>
        <source>%1 more…</source>
        <translation>%1 más…</translation>
    </message>
    <message>
        <source>a guess</source>
        <translation>supuesto</translation>
    </message>
    <message>
        <source>%1 of %2 ready</source>
        <translation>%1 de %2 listas</translation>
    </message>
    <message>
        <source>taken over from %1</source>
        <translation>asumido de %1</translation>
    </message>
    <message>
        <source>weak spot that is hit</source>
        <translation>punto débil afectado</translation>
    </message>
    <message>
        <source>GPUs requested</source>
        <translation>GPU reservadas</translation>
    </message>
    <message>
        <source>GPUs</source>
        <translation>GPU</translation>
    </message>
    <message>
        <source>Devices requested</source>
        <translation>Dispositivos reservados</translation>
    </message>
    <message>
        <source>Devices</source>
        <translation>Dispositivos</translation>
    </message>
    <message>
        <source>No room left.</source>
        <translation>No queda sitio.</translation>
    </message>
    <message>
        <source>No node takes another pod.</source>
        <translation>Ningún nodo admite otro pod.</translation>
    </message>
    <message>
        <source>No node has enough devices left.</source>
        <translation>A ningún nodo le quedan dispositivos suficientes.</translation>
    </message>
    <message>
        <source>No node has %1 left.</source>
        <translation>Ningún nodo dispone de %1.</translation>
    </message>
    <message>
        <source>taken over</source>
        <translation>asumido</translation>
    </message>
    <message>
        <source>requested today</source>
        <translation>reservado hoy</translation>
    </message>
    <message>
        <source>a guess: the provider runs it, and the dump does not show it</source>
        <translation>una suposición: lo gestiona el proveedor y el volcado no lo muestra</translation>
    </message>
    <message>
        <source>%1 of %2 up</source>
        <translation>%1 de %2 en marcha</translation>
    </message>
    <message>
        <source>Views</source>
        <translation>Vistas</translation>
    </message>
    <message>
        <source>Help › All symbols</source>
        <translation>Ayuda › Todos los símbolos</translation>
    </message>
    <message>
        <source>%1; Delete repairs it</source>
        <translation>%1; Supr lo repara</translation>
    </message>
    <message>
        <source>Workers %1 of %2 Ready</source>
        <translation>Workers %1 de %2 Ready</translation>
    </message>
    <message>
        <source>1 pod running</source>
        <translation>1 pod en marcha</translation>
    </message>
    <message>
        <source>%1 pods running</source>
        <translation>%1 pods en marcha</translation>
    </message>
    <message>
        <source>silent</source>
        <translation>sin señal</translation>
    </message>
    <message>
        <source>silent for %1 s</source>
        <translation>%1 s sin señal</translation>
    </message>
    <message>
        <source>reserved for the control plane</source>
        <translation>reservado para el control plane</translation>
    </message>
    <message>
        <source>reserved</source>
        <translation>reservado</translation>
    </message>
    <message>
        <source>%1 (point at a Service to see its arrows)</source>
        <translation>%1 (apunta a un Service para ver sus flechas)</translation>
    </message>
    <message>
        <source>repairs it</source>
        <translation>lo repara</translation>
    </message>
    <message>
        <source>stores the state</source>
        <translation>guarda el estado</translation>
    </message>
    <message>
        <source>one address for all API servers</source>
        <translation>una dirección para todos los API servers</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>líder</translation>
    </message>
    <message>
        <source>active</source>
        <translation>activo</translation>
    </message>
    <message>
        <source>standby</source>
        <translation>en espera</translation>
    </message>
    <message>
        <source>no API</source>
        <translation>sin API</translation>
    </message>
    <message>
        <source>no API for %1 s</source>
        <translation>%1 s sin API</translation>
    </message>
    <message>
        <source>One box is one node.</source>
        <translation>Cada casilla es un nodo.</translation>
    </message>
    <message>
        <source>a pod has a problem</source>
        <translation>un pod tiene problemas</translation>
    </message>
    <message>
        <source>Fix: %1</source>
        <translation>Corrección: %1</translation>
    </message>
    <message>
        <source>the API still says Ready, %1 s after its last heartbeat</source>
        <translation>la API aún dice Ready, %1 s después de su último latido</translation>
    </message>
    <message>
        <source>target %1</source>
        <translation>objetivo %1</translation>
    </message>
    <message>
        <source>%1, target %2</source>
        <translation>%1, objetivo %2</translation>
    </message>
    <message>
        <source>%1 running</source>
        <translation>%1 en marcha</translation>
    </message>
    <message>
        <source>starts its node&apos;s pods</source>
        <translation>arranca sus pods</translation>
    </message>
    <message>
        <source>no news of it</source>
        <translation>no se sabe de él</translation>
    </message>
    <message>
        <source>protected by the NetworkPolicy %1</source>
        <translation>protegido por la NetworkPolicy %1</translation>
    </message>
    <message>
        <source>no message passes</source>
        <translation>no pasa nada</translation>
    </message>
    <message>
        <source>runs, but is unreachable</source>
        <translation>funciona, pero está aislada</translation>
    </message>
    <message>
        <source>%1 is not found</source>
        <translation>no se encuentra %1</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>Running on the workers</source>
        <translation>En marcha en los workers</translation>
    </message>
    <message>
        <source>a pod&apos;s record</source>
        <translation>registro de un pod</translation>
    </message>
    <message>
        <source>its container</source>
        <translation>su contenedor</translation>
    </message>
    <message>
        <source>both</source>
        <translation>ambos</translation>
    </message>
    <message>
        <source>in etcd, %1 more</source>
        <translation>en etcd, %1 más</translation>
    </message>
    <message>
        <source>Desired state</source>
        <translation>Estado deseado</translation>
    </message>
    <message>
        <source>Desired +%1</source>
        <translation>Deseado +%1</translation>
    </message>
    <message>
        <source>etcd&apos;s records</source>
        <translation>registros de etcd</translation>
    </message>
    <message>
        <source>%1 %2: %3 desired, %4 running</source>
        <translation>%1 %2: %3 deseados, %4 en marcha</translation>
    </message>
    <message>
        <source>1 runs</source>
        <translation>1 activo</translation>
    </message>
    <message>
        <source>%1 run</source>
        <translation>%1 activos</translation>
    </message>
    <message>
        <source>no record</source>
        <translation>sin registro</translation>
    </message>
    <message>
        <source>takes every request</source>
        <translation>atiende cada petición</translation>
    </message>
    <message>
        <source>reconciles</source>
        <translation>reconcilia</translation>
    </message>
    <message>
        <source>keeps a copy</source>
        <translation>guarda una copia</translation>
    </message>
    <message>
        <source>no Node</source>
        <translation>sin Node</translation>
    </message>
    <message>
        <source>deadline in %1</source>
        <translation>plazo: %1</translation>
    </message>
    <message>
        <source>%1 workloads</source>
        <translation>%1 cargas de trabajo</translation>
    </message>
    <message>
        <source>NotReady after %1</source>
        <translation>NotReady tras %1</translation>
    </message>
    <message>
        <source>1 member</source>
        <translation>1 miembro</translation>
    </message>
    <message>
        <source>%1 members</source>
        <translation>%1 miembros</translation>
    </message>
    <message>
        <source>heartbeats are missing</source>
        <translation>faltan latidos</translation>
    </message>
</context>
<context>
    <name>ChartFigures</name>
    <message>
        <source>now</source>
        <translation>ahora</translation>
    </message>
    <message>
        <source>highest</source>
        <translation>máximo</translation>
    </message>
</context>
<context>
    <name>ComparisonText</name>
    <message>
        <source>They have the same points in everything: chance decides.</source>
        <translation>Tienen los mismos puntos en todo: decide el azar.</translation>
    </message>
    <message>
        <source>What one gains here the other gains there: chance decides.</source>
        <translation>Lo que uno gana aquí, el otro lo gana allá: decide el azar.</translation>
    </message>
    <message>
        <source>%1 leads by %2. What counts most: %3, %4.</source>
        <translation>%1 va por delante con %2. Lo que más cuenta: %3, %4.</translation>
    </message>
</context>
<context>
    <name>ContainerLook</name>
    <message>
        <source>The pod %1 does not exist at this moment.</source>
        <translation>El pod %1 no existe en este momento.</translation>
    </message>
    <message>
        <source>The container cannot be reached: %1.</source>
        <translation>No se puede llegar al contenedor: %1.</translation>
    </message>
    <message>
        <source>The pod&apos;s machine %1 is off.</source>
        <translation>La máquina del pod, %1, está apagada.</translation>
    </message>
    <message>
        <source>The container %1 has ended. Its pod is %2.</source>
        <translation>El contenedor %1 ha terminado. Su pod está en %2.</translation>
    </message>
    <message>
        <source>The container %1 has not started. Its pod is %2.</source>
        <translation>El contenedor %1 no ha arrancado. Su pod está en %2.</translation>
    </message>
    <message>
        <source>The container %1 has ended. Press Play to see whether it starts again.</source>
        <translation>El contenedor %1 ha terminado. Pulsa Reproducir para ver si vuelve a arrancar.</translation>
    </message>
</context>
<context>
    <name>ContainerShell</name>
    <message>
        <source>No shell can be opened.</source>
        <translation>No se puede abrir un shell.</translation>
    </message>
    <message>
        <source>The image %1 has no shell. Its files and its log can be read all the same, and kubectl debug brings a shell along.</source>
        <translation>La imagen %1 no tiene shell. Aun así se pueden leer sus archivos y su log, y kubectl debug trae un shell consigo.</translation>
    </message>
    <message>
        <source>No shell can be opened: %1.</source>
        <translation>No se puede abrir un shell: %1.</translation>
    </message>
    <message>
        <source>The pod is gone, and its shell with it.</source>
        <translation>El pod ya no existe, y su shell tampoco.</translation>
    </message>
    <message>
        <source>The pod&apos;s machine is off.</source>
        <translation>La máquina del pod está apagada.</translation>
    </message>
    <message>
        <source>The container has ended, and its shell with it.</source>
        <translation>El contenedor ha terminado, y su shell con él.</translation>
    </message>
    <message>
        <source>The shell has ended.</source>
        <translation>El shell ha terminado.</translation>
    </message>
    <message>
        <source>This shell is not open at this moment.</source>
        <translation>Este shell no está abierto en este momento.</translation>
    </message>
    <message>
        <source>This shell runs on a simulated computer.</source>
        <translation>Este shell se ejecuta en un ordenador simulado.</translation>
    </message>
    <message>
        <source>Try: %1</source>
        <translation>Prueba: %1</translation>
    </message>
    <message>
        <source>Machines: ssh %1</source>
        <translation>Máquinas: ssh %1</translation>
    </message>
    <message>
        <source>Tab completes. Drop a file to copy it here.</source>
        <translation>Tab completa. Suelta un archivo para copiarlo aquí.</translation>
    </message>
    <message>
        <source>Rewinding or reopening has stopped this command. Press Ctrl+C.</source>
        <translation>Rebobinar o reabrir ha detenido este comando. Pulsa Ctrl+C.</translation>
    </message>
</context>
<context>
    <name>CourseShelf</name>
    <message>
        <source>Line %1: %2</source>
        <translation>Línea %1: %2</translation>
    </message>
</context>
<context>
    <name>Drains</name>
    <message>
        <source>{node} is not drained yet: no answer came so far</source>
        <translation>{node} aún no está vacío: todavía no llegó ninguna respuesta</translation>
    </message>
    <message>
        <source>{node} is not drained yet: {message} (pod {pod}, budget {budget})</source>
        <translation>{node} aún no está vacío: {message} (pod {pod}, presupuesto {budget})</translation>
    </message>
    <message>
        <source>{node} is not drained yet: {message} (pod {pod}, budget {budget}, and {more} more)</source>
        <translation>{node} aún no está vacío: {message} (pod {pod}, presupuesto {budget}, y {more} más)</translation>
    </message>
    <message>
        <source>{node} is not drained yet: {left} {left|pod has|pods have} to leave</source>
        <translation>{node} aún no está vacío: {left|falta|faltan} {left} {left|pod|pods} por salir</translation>
    </message>
</context>
<context>
    <name>DropText</name>
    <message>
        <source>%1 has no power already</source>
        <translation>%1 ya no tiene corriente</translation>
    </message>
    <message>
        <source>Cut the power of %1</source>
        <translation>Cortar la corriente de %1</translation>
    </message>
    <message>
        <source>Pull the cable of %1</source>
        <translation>Desenchufar el cable de %1</translation>
    </message>
    <message>
        <source>Plug the cable of %1 in</source>
        <translation>Enchufar el cable de %1</translation>
    </message>
    <message>
        <source>Drop it on a process or on a machine</source>
        <translation>Suéltalo sobre un proceso o una máquina</translation>
    </message>
    <message>
        <source>Nothing runs on %1</source>
        <translation>En %1 no se ejecuta nada</translation>
    </message>
    <message>
        <source>Crash %1 on %2</source>
        <translation>Tumbar %1 en %2</translation>
    </message>
    <message>
        <source>Crash a process of %1…</source>
        <translation>Tumbar un proceso de %1…</translation>
    </message>
    <message>
        <source>Restore snapshot %1 into every etcd member</source>
        <translation>Restaurar el snapshot %1 en todos los miembros de etcd</translation>
    </message>
    <message>
        <source>A new worker joins the cluster</source>
        <translation>Un worker nuevo se une al clúster</translation>
    </message>
    <message>
        <source>A new control-plane machine joins</source>
        <translation>Una máquina nueva se une al control plane</translation>
    </message>
    <message>
        <source>kubectl asks the API; the Scheduler chooses the worker</source>
        <translation>kubectl pide a la API; el Scheduler elige el worker</translation>
    </message>
    <message>
        <source>This cannot be dropped here</source>
        <translation>Esto no se puede soltar aquí</translation>
    </message>
    <message>
        <source>One way or both (O)</source>
        <translation>Un sentido o ambos (O)</translation>
    </message>
    <message>
        <source>Cut (Enter)</source>
        <translation>Cortar (Intro)</translation>
    </message>
    <message>
        <source>Leave (Esc)</source>
        <translation>Dejarlo (Esc)</translation>
    </message>
    <message>
        <source>Choose a process of %1…</source>
        <translation>Elige un proceso de %1…</translation>
    </message>
    <message>
        <source>To pin a pod, drop it on a worker</source>
        <translation>Para fijar un pod, suéltalo sobre un worker</translation>
    </message>
    <message>
        <source>Pinned to %1 (nodeName): the Scheduler is not asked</source>
        <translation>Fijado a %1 (nodeName): no se pregunta al Scheduler</translation>
    </message>
    <message>
        <source>%1 would be ruled out: %2; the Scheduler chooses another</source>
        <translation>%1 quedaría descartado: %2; el Scheduler elige otro</translation>
    </message>
    <message>
        <source>%1 has the most points, %2; the Scheduler decides</source>
        <translation>%1 tiene más puntos que nadie, %2; decide el Scheduler</translation>
    </message>
    <message>
        <source>%1 has %2 points; the Scheduler decides</source>
        <translation>%1 tiene %2 puntos; decide el Scheduler</translation>
    </message>
    <message>
        <source>Cut the network here</source>
        <translation>Cortar la red aquí</translation>
    </message>
    <message>
        <source>Drop it on the virtual network</source>
        <translation>Suéltalo sobre la red virtual</translation>
    </message>
    <message>
        <source>new worker</source>
        <translation>worker nuevo</translation>
    </message>
    <message>
        <source>new control plane</source>
        <translation>control plane nuevo</translation>
    </message>
    <message>
        <source>ruled out</source>
        <translation>descartado</translation>
    </message>
    <message>
        <source>%1 points, the most</source>
        <translation>%1 puntos, el máximo</translation>
    </message>
    <message>
        <source>%1 points</source>
        <translation>%1 puntos</translation>
    </message>
    <message>
        <source>%1 is a Node object without a machine</source>
        <translation>%1 es un objeto Node sin máquina</translation>
    </message>
    <message>
        <source>makes room for the selected pod</source>
        <translation>deja sitio al pod elegido</translation>
    </message>
    <message>
        <source>%1 has no power: there is nothing to disturb</source>
        <translation>%1 no tiene corriente: no hay nada que perturbar</translation>
    </message>
    <message>
        <source>A snapshot is restored into etcd: drop it on a machine with a member</source>
        <translation>Un snapshot se restaura en etcd: suéltalo sobre una máquina con un miembro</translation>
    </message>
    <message>
        <source>It is etcd&apos;s disk that matters: drop it on a machine with a member</source>
        <translation>Lo que importa es el disco de etcd: suéltalo sobre una máquina con un miembro</translation>
    </message>
    <message>
        <source>etcd lives on the control-plane machines of this cluster</source>
        <translation>En este clúster etcd vive en las máquinas del control plane</translation>
    </message>
    <message>
        <source>A new member joins etcd: %1</source>
        <translation>Un miembro nuevo se une a etcd: %1</translation>
    </message>
    <message>
        <source>A new member joins etcd</source>
        <translation>Un miembro nuevo se une a etcd</translation>
    </message>
    <message>
        <source>A new control-plane machine joins: %1</source>
        <translation>Una máquina nueva se une al control plane: %1</translation>
    </message>
    <message>
        <source>new member of etcd</source>
        <translation>miembro nuevo de etcd</translation>
    </message>
    <message>
        <source>%1 shares the most points, %2: chance chooses among equals</source>
        <translation>%1 empata con más puntos que nadie, %2: entre iguales decide el azar</translation>
    </message>
    <message>
        <source>%1 points, a tie</source>
        <translation>%1 puntos, empate</translation>
    </message>
    <message>
        <source>%1 does not run on %2</source>
        <translation>%1 no está en marcha en %2</translation>
    </message>
    <message>
        <source>The disk of %1 is lost: there is no log to damage</source>
        <translation>El disco de %1 se ha perdido: no hay registro que dañar</translation>
    </message>
    <message>
        <source>Drop it on a machine, or on the network between two</source>
        <translation>Suéltalo en una máquina, o en la red entre dos</translation>
    </message>
    <message>
        <source>Drop it on a pod, or on a workload</source>
        <translation>Suéltalo sobre un pod o una carga de trabajo</translation>
    </message>
    <message>
        <source>No program of %1 runs</source>
        <translation>No se ejecuta ningún programa de %1</translation>
    </message>
    <message>
        <source>Visitors come to %1</source>
        <translation>Llegan visitantes a %1</translation>
    </message>
    <message>
        <source>%1 asks %2: follow the request</source>
        <translation>%1 pide a %2: sigue la petición</translation>
    </message>
    <message>
        <source>Create a new %1 for %2</source>
        <translation>Crear un objeto %1 para %2</translation>
    </message>
    <message>
        <source>Create a new %1</source>
        <translation>Crear un objeto %1</translation>
    </message>
    <message>
        <source>Draw it here: it changes nothing in the cluster</source>
        <translation>Dibújalo aquí: no cambia nada en el clúster</translation>
    </message>
    <message>
        <source>Shift</source>
        <translation>Mayús</translation>
    </message>
    <message>
        <source>Esc</source>
        <translation>Esc</translation>
    </message>
    <message>
        <source>cancel</source>
        <translation>cancelar</translation>
    </message>
    <message>
        <source>New name of %1</source>
        <translation>Nuevo nombre de %1</translation>
    </message>
    <message>
        <source>%1 is now called %2</source>
        <translation>%1 se llama ahora %2</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Cambiar el nombre</translation>
    </message>
    <message>
        <source>The application has no problem.</source>
        <translation>La aplicación no tiene ningún problema.</translation>
    </message>
    <message>
        <source>There is no room for it here</source>
        <translation>Aquí no hay sitio</translation>
    </message>
    <message>
        <source>Each frame keeps its own objects inside</source>
        <translation>Cada marco guarda dentro sus propios objetos</translation>
    </message>
    <message>
        <source>The Delete key removes this arrow: %1</source>
        <translation>La tecla Supr quita esta flecha: %1</translation>
    </message>
    <message>
        <source>W draws an arrow from it. Tab chooses its end, and Enter applies it.</source>
        <translation>W traza una flecha desde aquí. Tab elige su destino e Intro la aplica.</translation>
    </message>
    <message>
        <source>Remove this arrow</source>
        <translation>Quitar esta flecha</translation>
    </message>
    <message>
        <source>Connect…</source>
        <translation>Conectar…</translation>
    </message>
    <message>
        <source>Tab</source>
        <translation>Tab</translation>
    </message>
    <message>
        <source>next</source>
        <translation>siguiente</translation>
    </message>
    <message>
        <source>Enter</source>
        <translation>Intro</translation>
    </message>
    <message>
        <source>apply</source>
        <translation>aplicar</translation>
    </message>
    <message>
        <source>An arrow starts at a workload, a Service, a way in or a rule. Select one first.</source>
        <translation>Una flecha sale de una carga de trabajo, un Service, una entrada o una regla. Selecciona antes uno.</translation>
    </message>
    <message>
        <source>Load this snapshot</source>
        <translation>Cargar este snapshot</translation>
    </message>
    <message>
        <source>Nothing on the diagram can take an arrow from %1.</source>
        <translation>Nada en el diagrama admite una flecha de %1.</translation>
    </message>
    <message>
        <source>Drop the power cut on a machine</source>
        <translation>Suelta el corte de corriente sobre una máquina</translation>
    </message>
    <message>
        <source>Drop it on a machine to pull its cable</source>
        <translation>Suéltalo sobre una máquina para quitarle el cable</translation>
    </message>
    <message>
        <source>Choose the two machines…</source>
        <translation>Elige las dos máquinas…</translation>
    </message>
    <message>
        <source>Drop it on a machine</source>
        <translation>Suéltalo sobre una máquina</translation>
    </message>
    <message>
        <source>Open it instead of this cluster</source>
        <translation>Abrirlo en lugar de este clúster</translation>
    </message>
    <message>
        <source>Send traffic along this call</source>
        <translation>Enviar tráfico por esta llamada</translation>
    </message>
    <message>
        <source>No traffic uses this call. Select it and press Enter to send some.</source>
        <translation>Esta llamada no lleva tráfico. Selecciónala y pulsa Intro para enviarlo.</translation>
    </message>
    <message>
        <source>Enter applies the fix: %1</source>
        <translation>Intro aplica la corrección: %1</translation>
    </message>
    <message>
        <source>Drag from here to a Service that %1 should call.</source>
        <translation>Arrastra desde aquí hasta un Service al que deba llamar %1.</translation>
    </message>
    <message>
        <source>Drag from here to what %1 should select or use.</source>
        <translation>Arrastra desde aquí hasta lo que %1 deba seleccionar o usar.</translation>
    </message>
    <message>
        <source>No Service leads to %1. Drop a Service on it first</source>
        <translation>Ningún Service lleva a %1. Suelta antes un Service encima</translation>
    </message>
    <message>
        <source>Drop the visitors on a pod or a Service</source>
        <translation>Suelta los visitantes sobre un pod o un Service</translation>
    </message>
    <message>
        <source>Pods never move; they are replaced. Delete this one, and its owner creates another</source>
        <translation>Los pods nunca se mueven: se sustituyen. Borra este y su dueño creará otro</translation>
    </message>
    <message>
        <source>Cut from A to B (Enter)</source>
        <translation>Cortar de A a B (Intro)</translation>
    </message>
    <message>
        <source>Cut from B to A (Enter)</source>
        <translation>Cortar de B a A (Intro)</translation>
    </message>
    <message>
        <source>Nothing is cut yet.</source>
        <translation>Aún no se ha cortado nada.</translation>
    </message>
    <message>
        <source>One side is empty.</source>
        <translation>Un lado está vacío.</translation>
    </message>
    <message>
        <source>Click a machine to change its side (Tab, S).</source>
        <translation>Pulsa una máquina para cambiarla de lado (Tab, S).</translation>
    </message>
</context>
<context>
    <name>ExerciseText</name>
    <message>
        <source>%1 of %2 losses survived</source>
        <translation>%1 de %2 pérdidas superadas</translation>
    </message>
    <message>
        <source>%1 of %2 losses tried</source>
        <translation>%1 de %2 pérdidas probadas</translation>
    </message>
    <message>
        <source>is tried on copies once the cluster has settled</source>
        <translation>se prueba en copias cuando el clúster se calme</translation>
    </message>
    <message>
        <source>counts once goal %1 is met</source>
        <translation>cuenta cuando se cumpla el objetivo %1</translation>
    </message>
    <message>
        <source>true for %1 of %2 s</source>
        <translation>se cumple desde hace %1 de %2 s</translation>
    </message>
    <message>
        <source>since %1</source>
        <translation>desde %1</translation>
    </message>
    <message>
        <source>kept so far</source>
        <translation>se cumple hasta ahora</translation>
    </message>
    <message>
        <source>broken at %1</source>
        <translation>incumplida en %1</translation>
    </message>
    <message>
        <source>%1, with %2 errors so far</source>
        <translation>%1, con %2 errores hasta ahora</translation>
    </message>
    <message>
        <source>tried on a copy</source>
        <translation>probado en una copia</translation>
    </message>
</context>
<context>
    <name>Expectations</name>
    <message>
        <source>expected: {expected}; but {was}</source>
        <translation>se esperaba: {expected}; pero {was}</translation>
    </message>
    <message>
        <source>expected: {expected}; but {was}: {why}</source>
        <translation>se esperaba: {expected}; pero {was}: {why}</translation>
    </message>
    <message>
        <source>there is none</source>
        <translation>no hay ninguno</translation>
    </message>
    <message>
        <source>{first} is not</source>
        <translation>{first} no lo está</translation>
    </message>
    <message>
        <source>{bad} of {all} are not, first {first}</source>
        <translation>{bad} de {all} no lo están; el primero, {first}</translation>
    </message>
    <message>
        <source>its controller has not seen its newest change</source>
        <translation>su controlador no ha visto su último cambio</translation>
    </message>
    <message>
        <source>{available} of {replicas} replicas are available</source>
        <translation>hay {available} de {replicas} réplicas disponibles</translation>
    </message>
    <message>
        <source>{count}; {pod}</source>
        <translation>{count}; {pod}</translation>
    </message>
    <message>
        <source>pod {pod} is {phase}</source>
        <translation>el pod {pod} está {phase}</translation>
    </message>
    <message>
        <source>pod {pod} is {phase}: {why}</source>
        <translation>el pod {pod} está {phase}: {why}</translation>
    </message>
    <message>
        <source>it has none</source>
        <translation>no tiene ninguno</translation>
    </message>
    <message>
        <source>{answering} of {voters} members answer, {needed} are needed</source>
        <translation>responden {answering} de {voters} miembros y hacen falta {needed}</translation>
    </message>
    <message>
        <source>the Lease still names {machine}</source>
        <translation>el Lease todavía nombra a {machine}</translation>
    </message>
    <message>
        <source>1 is</source>
        <translation>hay 1</translation>
    </message>
    <message>
        <source>{count} are</source>
        <translation>hay {count}</translation>
    </message>
    <message>
        <source>every node is Ready</source>
        <translation>todos los nodos están Ready</translation>
    </message>
    <message>
        <source>node {name} is Ready</source>
        <translation>el nodo {name} está Ready</translation>
    </message>
    <message>
        <source>{process} has a leader</source>
        <translation>{process} tiene líder</translation>
    </message>
    <message>
        <source>the number of pods that are {phase} is {count}</source>
        <translation>el número de pods {phase} es {count}</translation>
    </message>
    <message>
        <source>the number of pods of {namespace} that are {phase} is {count}</source>
        <translation>el número de pods {phase} de {namespace} es {count}</translation>
    </message>
    <message>
        <source>{first}, and {second}</source>
        <translation>{first}, y {second}</translation>
    </message>
    <message>
        <source>it is not so that {part} ({now})</source>
        <translation>no se cumple: {part} ({now})</translation>
    </message>
    <message>
        <source>{what} for {length}</source>
        <translation>{what} durante {length}</translation>
    </message>
    <message>
        <source>{name} has no pod that runs</source>
        <translation>{name} no tiene ningún pod en marcha</translation>
    </message>
    <message>
        <source>{text} does not match &quot;{value}&quot;</source>
        <translation>{text} no coincide con «{value}»</translation>
    </message>
    <message>
        <source>{text} matches &quot;{value}&quot; in every pod</source>
        <translation>{text} coincide con «{value}» en todos los pods</translation>
    </message>
    <message>
        <source>{text} matches &quot;{value}&quot;</source>
        <translation>{text} coincide con «{value}»</translation>
    </message>
    <message>
        <source>the log of {name}</source>
        <translation>el log de {name}</translation>
    </message>
    <message>
        <source>the file {path} of {name}</source>
        <translation>el archivo {path} de {name}</translation>
    </message>
    <message>
        <source>{good} of {all} {good|is|are} Ready</source>
        <translation>{good} de {all} {good|está|están} Ready</translation>
    </message>
    <message>
        <source>it is Ready</source>
        <translation>está Ready</translation>
    </message>
    <message>
        <source>{first} is not Ready</source>
        <translation>{first} no está Ready</translation>
    </message>
    <message>
        <source>it has one</source>
        <translation>lo tiene</translation>
    </message>
    <message>
        <source>{process} has no leader</source>
        <translation>{process} no tiene líder</translation>
    </message>
    <message>
        <source>etcd has no {things}</source>
        <translation>etcd no tiene ningún {things}</translation>
    </message>
    <message>
        <source>etcd has {amount} {things}</source>
        <translation>etcd tiene {amount} {things}</translation>
    </message>
    <message>
        <source>voting {n|member that answers|members that answer}</source>
        <translation>{n|miembro con voto que responde|miembros con voto que responden}</translation>
    </message>
    <message>
        <source>{n|node|nodes}</source>
        <translation>{n|nodo|nodos}</translation>
    </message>
    <message>
        <source>control-plane {n|node|nodes}</source>
        <translation>{n|nodo|nodos} de control plane</translation>
    </message>
    <message>
        <source>{n|worker|workers}</source>
        <translation>{n|worker|workers}</translation>
    </message>
    <message>
        <source>Ready {things}</source>
        <translation>{things} Ready</translation>
    </message>
    <message>
        <source>{things} that {n|is|are} not Ready</source>
        <translation>{things} que no {n|está|están} Ready</translation>
    </message>
    <message>
        <source>{things} that {n|takes|take} pods</source>
        <translation>{things} que {n|admite|admiten} pods</translation>
    </message>
    <message>
        <source>cordoned {things}</source>
        <translation>{things} con cordon</translation>
    </message>
    <message>
        <source>it is lost on the way</source>
        <translation>se pierde por el camino</translation>
    </message>
    <message>
        <source>the Service has no pod that could answer</source>
        <translation>el Service no tiene ningún pod que pueda responder</translation>
    </message>
    <message>
        <source>the Service has no such port</source>
        <translation>el Service no tiene ese puerto</translation>
    </message>
    <message>
        <source>nobody listens on that port</source>
        <translation>nadie escucha en ese puerto</translation>
    </message>
    <message>
        <source>a NetworkPolicy does not let it out</source>
        <translation>una NetworkPolicy no la deja salir</translation>
    </message>
    <message>
        <source>a NetworkPolicy does not let it in</source>
        <translation>una NetworkPolicy no la deja entrar</translation>
    </message>
    <message>
        <source>some pods of the Service do not take it</source>
        <translation>algunos pods del Service no la aceptan</translation>
    </message>
    <message>
        <source>DNS does not answer: {why}</source>
        <translation>el DNS no responde: {why}</translation>
    </message>
    <message>
        <source>{name} is no address for the outside</source>
        <translation>{name} no es una dirección para el exterior</translation>
    </message>
    <message>
        <source>{from} cannot reach {to}</source>
        <translation>{from} no puede llegar a {to}</translation>
    </message>
    <message>
        <source>{from} reaches {to} every time</source>
        <translation>{from} llega siempre a {to}</translation>
    </message>
    <message>
        <source>{from} reaches {to}</source>
        <translation>{from} llega a {to}</translation>
    </message>
    <message>
        <source>{to} cannot be reached from outside</source>
        <translation>no se puede llegar a {to} desde fuera</translation>
    </message>
    <message>
        <source>{to} answers from outside every time</source>
        <translation>{to} responde siempre desde fuera</translation>
    </message>
    <message>
        <source>{to} answers from outside</source>
        <translation>{to} responde desde fuera</translation>
    </message>
    <message>
        <source>no connection arrives</source>
        <translation>no llega ninguna conexión</translation>
    </message>
    <message>
        <source>only some connections arrive</source>
        <translation>solo llegan algunas conexiones</translation>
    </message>
    <message>
        <source>connections arrive</source>
        <translation>las conexiones llegan</translation>
    </message>
    <message>
        <source>no visitor gets an error</source>
        <translation>ningún visitante recibe un error</translation>
    </message>
    <message>
        <source>at most {failed} {failed|visitor gets|visitors get} an error</source>
        <translation>como máximo {failed} {failed|visitante recibe|visitantes reciben} un error</translation>
    </message>
    <message>
        <source>at least {answered} {answered|visitor gets|visitors get} an answer</source>
        <translation>al menos {answered} {answered|visitante recibe|visitantes reciben} respuesta</translation>
    </message>
    <message>
        <source>{said} (group {name})</source>
        <translation>{said} (grupo {name})</translation>
    </message>
    <message>
        <source>no such visitors have come</source>
        <translation>esos visitantes no han venido</translation>
    </message>
    <message>
        <source>{failed} failed and {answered} {answered|was|were} answered</source>
        <translation>{failed} {failed|falló|fallaron} y {answered} {answered|recibió|recibieron} respuesta</translation>
    </message>
    <message>
        <source>{object} has no {path}</source>
        <translation>{object} no tiene {path}</translation>
    </message>
    <message>
        <source>{object} has {path}</source>
        <translation>{object} tiene {path}</translation>
    </message>
    <message>
        <source>{object} stays as it was</source>
        <translation>{object} sigue como estaba</translation>
    </message>
    <message>
        <source>{object} has changed</source>
        <translation>{object} ha cambiado</translation>
    </message>
    <message>
        <source>{path} of {object} stays as it was</source>
        <translation>{path} de {object} sigue como estaba</translation>
    </message>
    <message>
        <source>{path} of {object} has changed</source>
        <translation>{path} de {object} ha cambiado</translation>
    </message>
    <message>
        <source>{path} of {object} has the expected value</source>
        <translation>{path} de {object} tiene el valor esperado</translation>
    </message>
    <message>
        <source>{path} of {object} matches &quot;{value}&quot;</source>
        <translation>{path} de {object} coincide con «{value}»</translation>
    </message>
    <message>
        <source>{path} of {object} is {value}</source>
        <translation>{path} de {object} es {value}</translation>
    </message>
    <message>
        <source>{path} of {object} is between {least} and {most}</source>
        <translation>{path} de {object} está entre {least} y {most}</translation>
    </message>
    <message>
        <source>{path} of {object} is at least {least}</source>
        <translation>{path} de {object} es al menos {least}</translation>
    </message>
    <message>
        <source>{path} of {object} is at most {most}</source>
        <translation>{path} de {object} es como máximo {most}</translation>
    </message>
    <message>
        <source>there is no {object}</source>
        <translation>no existe {object}</translation>
    </message>
    <message>
        <source>it is as it was</source>
        <translation>está como estaba</translation>
    </message>
    <message>
        <source>it has changed</source>
        <translation>ha cambiado</translation>
    </message>
    <message>
        <source>it is not set</source>
        <translation>no tiene valor</translation>
    </message>
    <message>
        <source>it is set</source>
        <translation>tiene un valor</translation>
    </message>
    <message>
        <source>it has another value</source>
        <translation>tiene otro valor</translation>
    </message>
    <message>
        <source>it is {value}</source>
        <translation>es {value}</translation>
    </message>
    <message>
        <source>{things} in {value}</source>
        <translation>{things} en {value}</translation>
    </message>
    <message>
        <source>there is no {things}</source>
        <translation>no hay ningún objeto {things}</translation>
    </message>
    <message>
        <source>there is some {things}</source>
        <translation>hay algún objeto {things}</translation>
    </message>
    <message>
        <source>{things} does not exist</source>
        <translation>{things} no existe</translation>
    </message>
    <message>
        <source>{things} exists</source>
        <translation>{things} existe</translation>
    </message>
    <message>
        <source>it exists</source>
        <translation>existe</translation>
    </message>
    <message>
        <source>it does not exist</source>
        <translation>no existe</translation>
    </message>
    <message>
        <source>{things} in all namespaces</source>
        <translation>{things} en todos los namespaces</translation>
    </message>
    <message>
        <source>{who} may not {verb} {things}</source>
        <translation>{who} no puede hacer {verb} de {things}</translation>
    </message>
    <message>
        <source>{who} may {verb} {things}</source>
        <translation>{who} puede hacer {verb} de {things}</translation>
    </message>
    <message>
        <source>it is allowed</source>
        <translation>está permitido</translation>
    </message>
    <message>
        <source>it is forbidden</source>
        <translation>está prohibido</translation>
    </message>
    <message>
        <source>there {count|is|are} {count}</source>
        <translation>hay {count}</translation>
    </message>
    <message>
        <source>exactly {least}</source>
        <translation>exactamente {least}</translation>
    </message>
    <message>
        <source>at least {least}</source>
        <translation>al menos {least}</translation>
    </message>
    <message>
        <source>at most {most}</source>
        <translation>como máximo {most}</translation>
    </message>
    <message>
        <source>between {least} and {most}</source>
        <translation>entre {least} y {most}</translation>
    </message>
    <message>
        <source>{things} with {value}</source>
        <translation>{things} con {value}</translation>
    </message>
    <message>
        <source>the cluster has no {things}</source>
        <translation>el clúster no tiene ningún {things}</translation>
    </message>
    <message>
        <source>the cluster has {amount} {things}</source>
        <translation>el clúster tiene {amount} {things}</translation>
    </message>
    <message>
        <source>{what} within {length}</source>
        <translation>{what} en {length} como máximo</translation>
    </message>
    <message>
        <source>after the loss of any one worker, {then}</source>
        <translation>tras perder un worker cualquiera, {then}</translation>
    </message>
    <message>
        <source>after the loss of any one zone, {then}</source>
        <translation>tras perder una zona cualquiera, {then}</translation>
    </message>
    <message>
        <source>after the loss of any one control plane, {then}</source>
        <translation>tras perder un control plane cualquiera, {then}</translation>
    </message>
    <message>
        <source>every loss was survived</source>
        <translation>sobrevivió a todas las pérdidas</translation>
    </message>
    <message>
        <source>a trial tries at most {most} losses</source>
        <translation>una prueba ensaya {most} pérdidas como máximo</translation>
    </message>
    <message>
        <source>there is no worker to lose</source>
        <translation>no hay ningún worker que perder</translation>
    </message>
    <message>
        <source>there is no zone to lose</source>
        <translation>no hay ninguna zona que perder</translation>
    </message>
    <message>
        <source>there is no control plane to lose</source>
        <translation>no hay ningún control plane que perder</translation>
    </message>
    <message>
        <source>zone {name}</source>
        <translation>la zona {name}</translation>
    </message>
    <message>
        <source>without {lost}, {now}</source>
        <translation>sin {lost}, {now}</translation>
    </message>
    <message>
        <source>after {length}, {was}</source>
        <translation>al cabo de {length}, {was}</translation>
    </message>
    <message>
        <source>every {kind} is available</source>
        <translation>todos los {kind} están disponibles</translation>
    </message>
    <message>
        <source>every {kind} of {namespace} is available</source>
        <translation>todos los {kind} de {namespace} están disponibles</translation>
    </message>
    <message>
        <source>{kind} {name} is available</source>
        <translation>el {kind} {name} está disponible</translation>
    </message>
    <message>
        <source>{kind} {namespace}/{name} is available</source>
        <translation>el {kind} {namespace}/{name} está disponible</translation>
    </message>
    <message>
        <source>{available} of {all} {all|pod|pods} of {name} {available|is|are} available</source>
        <translation>{available} de {all} {all|pod|pods} de {name} {available|está disponible|están disponibles}</translation>
    </message>
    <message>
        <source>{count} {count|pod is|pods are} available</source>
        <translation>hay {count} {count|pod disponible|pods disponibles}</translation>
    </message>
    <message>
        <source>{n|pod|pods}</source>
        <translation>{n|pod|pods}</translation>
    </message>
    <message>
        <source>ready {n|pod|pods}</source>
        <translation>{n|pod listo|pods listos}</translation>
    </message>
    <message>
        <source>{n|pod that is|pods that are} not ready</source>
        <translation>{n|pod que no está listo|pods que no están listos}</translation>
    </message>
    <message>
        <source>{things} in the phase {value}</source>
        <translation>{things} en la fase {value}</translation>
    </message>
    <message>
        <source>{things} with the image {value}</source>
        <translation>{things} con la imagen {value}</translation>
    </message>
    <message>
        <source>{things} with at least {value} {value|restart|restarts}</source>
        <translation>{things} con al menos {value} {value|reinicio|reinicios}</translation>
    </message>
    <message>
        <source>{things} with at most {value} {value|restart|restarts}</source>
        <translation>{things} con {value} {value|reinicio|reinicios} como máximo</translation>
    </message>
    <message>
        <source>{things} on {value}</source>
        <translation>{things} en {value}</translation>
    </message>
    <message>
        <source>{name} has no {things}</source>
        <translation>{name} no tiene ningún {things}</translation>
    </message>
    <message>
        <source>{name} has {amount} {things}</source>
        <translation>{name} tiene {amount} {things}</translation>
    </message>
    <message>
        <source>{name} holds no {things}</source>
        <translation>{name} no aloja ningún {things}</translation>
    </message>
    <message>
        <source>{name} holds {amount} {things}</source>
        <translation>{name} aloja {amount} {things}</translation>
    </message>
    <message>
        <source>{count} {count|is|are} still there: {names}</source>
        <translation>aún {count|queda|quedan} {count}: {names}</translation>
    </message>
    <message>
        <source>{count} {count|is|are} ready</source>
        <translation>hay {count} {count|listo|listos}</translation>
    </message>
    <message>
        <source>in {amount} {n|zone|zones}</source>
        <translation>en {amount} {n|zona|zonas}</translation>
    </message>
    <message>
        <source>on {amount} {n|node|nodes}</source>
        <translation>en {amount} {n|nodo|nodos}</translation>
    </message>
    <message>
        <source>{name} has {things} {places}</source>
        <translation>{name} tiene {things} {places}</translation>
    </message>
    <message>
        <source>the cluster has {things} {places}</source>
        <translation>el clúster tiene {things} {places}</translation>
    </message>
    <message>
        <source>they are {places}</source>
        <translation>están {places}</translation>
    </message>
    <message>
        <source>{things} whose work is only assumed</source>
        <translation>{things} cuyo trabajo solo se supone</translation>
    </message>
    <message>
        <source>{things} whose program the model runs</source>
        <translation>{things} cuyo programa ejecuta el modelo</translation>
    </message>
    <message>
        <source>that is so</source>
        <translation>así es</translation>
    </message>
    <message>
        <source>that is not so</source>
        <translation>no es así</translation>
    </message>
    <message>
        <source>no Ingress or route leads from {name} to a Service</source>
        <translation>ningún Ingress ni ruta lleva de {name} a un Service</translation>
    </message>
    <message>
        <source>it may do anything, in all namespaces</source>
        <translation>puede hacer de todo, en todos los namespaces</translation>
    </message>
    <message>
        <source>it may do anything in {value}</source>
        <translation>puede hacer de todo en {value}</translation>
    </message>
    <message>
        <source>it may {verb} {things} of any name</source>
        <translation>puede hacer {verb} de {things} con cualquier nombre</translation>
    </message>
    <message>
        <source>it may also {verb} {things}</source>
        <translation>también puede hacer {verb} de {things}</translation>
    </message>
    <message>
        <source>{who} has no rights</source>
        <translation>{who} no tiene permisos</translation>
    </message>
    <message>
        <source>{who} may only {things}</source>
        <translation>{who} solo puede hacer {things}</translation>
    </message>
    <message>
        <source>it has no other right</source>
        <translation>no tiene ningún otro permiso</translation>
    </message>
    <message>
        <source>the name {name} does not resolve</source>
        <translation>el nombre {name} no se resuelve</translation>
    </message>
    <message>
        <source>{first}, or {second}</source>
        <translation>{first}, o {second}</translation>
    </message>
    <message>
        <source>it is not so that {part}</source>
        <translation>no se cumple que {part}</translation>
    </message>
    <message>
        <source>not yet: {part}</source>
        <translation>aún no se cumple: “{part}”</translation>
    </message>
    <message>
        <source>that text is not there</source>
        <translation>ese texto no aparece</translation>
    </message>
    <message>
        <source>the text is in {count} of {all} {all|pod|pods}</source>
        <translation>el texto aparece en {count} de {all} {all|pod|pods}</translation>
    </message>
    <message>
        <source>{path} is no snapshot</source>
        <translation>{path} no es una instantánea</translation>
    </message>
    <message>
        <source>{path} is from a time with {object}</source>
        <translation>{path} es de un momento con {object}</translation>
    </message>
    <message>
        <source>{path} is from a time without {object}</source>
        <translation>{path} es de un momento sin {object}</translation>
    </message>
    <message>
        <source>{path} of {name} is a snapshot without {object}</source>
        <translation>{path} de {name} es una instantánea sin {object}</translation>
    </message>
    <message>
        <source>{path} of {name} is a snapshot with {object}</source>
        <translation>{path} de {name} es una instantánea con {object}</translation>
    </message>
    <message>
        <source>etcd has {all} {all|member|members}, and {count} {count|answers|answer}</source>
        <translation>etcd tiene {all} {all|miembro|miembros}, y {count|responde|responden} {count}</translation>
    </message>
    <message>
        <source>another program answers</source>
        <translation>responde otro programa</translation>
    </message>
    <message>
        <source>{claim}, where {name} answers</source>
        <translation>{claim}, donde responde {name}</translation>
    </message>
    <message>
        <source>after a change on a copy of the cluster, {then}</source>
        <translation>tras un cambio en una copia del clúster, {then}</translation>
    </message>
    <message>
        <source>on a copy, {now}</source>
        <translation>en una copia, {now}</translation>
    </message>
    <message>
        <source>{things} with at least {value} MiB in use</source>
        <translation>{things} con al menos {value} MiB en uso</translation>
    </message>
</context>
<context>
    <name>ExportText</name>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>no se puede escribir %1: %2</translation>
    </message>
    <message>
        <source>A Kubernetes cluster</source>
        <translation>Un clúster de Kubernetes</translation>
    </message>
    <message>
        <source>Vector picture (SVG)</source>
        <translation>Imagen vectorial (SVG)</translation>
    </message>
    <message>
        <source>Page (PDF)</source>
        <translation>Página (PDF)</translation>
    </message>
    <message>
        <source>Pixel picture (PNG)</source>
        <translation>Imagen de píxeles (PNG)</translation>
    </message>
    <message>
        <source>%1 or %2</source>
        <translation>%1 o %2</translation>
    </message>
    <message>
        <source>%1 × %2 pixels are too many; choose a smaller size or scale</source>
        <translation>%1 × %2 píxeles son demasiados; elige un tamaño o una escala menor</translation>
    </message>
    <message>
        <source>nothing was deployed at that moment</source>
        <translation>en ese momento no había nada desplegado</translation>
    </message>
    <message>
        <source>%1 is not written: %2</source>
        <translation>%1 no se ha escrito: %2</translation>
    </message>
    <message>
        <source>Shapes to edit (draw.io)</source>
        <translation>Formas editables (draw.io)</translation>
    </message>
    <message>
        <source>Diagram as text (Mermaid)</source>
        <translation>Diagrama como texto (Mermaid)</translation>
    </message>
    <message>
        <source>Graph as text (DOT)</source>
        <translation>Grafo como texto (DOT)</translation>
    </message>
    <message>
        <source>What was deployed (YAML)</source>
        <translation>Lo desplegado (YAML)</translation>
    </message>
    <message>
        <source>this program was built without libgif, and writes no GIF</source>
        <translation>este programa se compiló sin libgif y no escribe GIF</translation>
    </message>
    <message>
        <source>Video (WebM)</source>
        <translation>Vídeo (WebM)</translation>
    </message>
    <message>
        <source>Video (MP4)</source>
        <translation>Vídeo (MP4)</translation>
    </message>
    <message>
        <source>this program was built without FFmpeg&apos;s libraries, or they lack the encoder, and writes no such video</source>
        <translation>este programa se compiló sin las bibliotecas de FFmpeg, o les falta el codificador, y no escribe vídeos así</translation>
    </message>
    <message>
        <source>Workloads and Services that have no room: %1</source>
        <translation>Cargas y Services que no caben: %1</translation>
    </message>
    <message>
        <source>Left out, because it is simulated in part or not at all: %1</source>
        <translation>Omitido, porque se simula solo en parte o no se simula: %1</translation>
    </message>
    <message>
        <source>A4, 170 mm wide</source>
        <translation>A4, 170 mm de ancho</translation>
    </message>
    <message>
        <source>A4 landscape, 257 mm wide</source>
        <translation>A4 apaisado, 257 mm de ancho</translation>
    </message>
    <message>
        <source>Slide, 16:9</source>
        <translation>Diapositiva, 16:9</translation>
    </message>
    <message>
        <source>%1 of %2 pods ready</source>
        <translation>%1 de %2 pods listos</translation>
    </message>
    <message>
        <source>1 Service</source>
        <translation>1 Service</translation>
    </message>
    <message>
        <source>%1 Services</source>
        <translation>%1 Services</translation>
    </message>
    <message>
        <source>1 workload</source>
        <translation>1 carga de trabajo</translation>
    </message>
    <message>
        <source>%1 workloads</source>
        <translation>%1 cargas de trabajo</translation>
    </message>
    <message>
        <source>Namespace %1</source>
        <translation>Namespace %1</translation>
    </message>
    <message>
        <source>%1 namespaces</source>
        <translation>%1 namespaces</translation>
    </message>
    <message>
        <source>1 control-plane machine</source>
        <translation>1 máquina del control plane</translation>
    </message>
    <message>
        <source>%1 control-plane machines</source>
        <translation>%1 máquinas del control plane</translation>
    </message>
    <message>
        <source>1 worker</source>
        <translation>1 worker</translation>
    </message>
    <message>
        <source>%1 workers</source>
        <translation>%1 workers</translation>
    </message>
    <message>
        <source>%1 more problems have no room here.</source>
        <translation>Aquí no caben otros %1 problemas.</translation>
    </message>
    <message>
        <source>Calls are read from addresses in the pods’ configuration.</source>
        <translation>Las llamadas se leen de las direcciones en la configuración de los pods.</translation>
    </message>
    <message>
        <source>The counts come from a model of the cluster.</source>
        <translation>Las cifras proceden de un modelo del clúster.</translation>
    </message>
    <message>
        <source>1 object is drawn</source>
        <translation>se dibuja 1 objeto</translation>
    </message>
    <message>
        <source>all %1 objects are drawn</source>
        <translation>se dibujan los %1 objetos</translation>
    </message>
    <message>
        <source>%1 of %2 objects are drawn</source>
        <translation>se dibujan %1 de %2 objetos</translation>
    </message>
    <message>
        <source>the model of the cluster at %1</source>
        <translation>el modelo del clúster en el instante %1</translation>
    </message>
    <message>
        <source>1 Service is not drawn</source>
        <translation>no se dibuja 1 Service</translation>
    </message>
    <message>
        <source>%1 Services are not drawn</source>
        <translation>no se dibujan %1 Services</translation>
    </message>
    <message>
        <source>Control plane</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Cargas</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>Tráfico</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
    <message>
        <source>1 other object</source>
        <translation>1 objeto más</translation>
    </message>
    <message>
        <source>%1 other objects</source>
        <translation>%1 objetos más</translation>
    </message>
    <message>
        <source>1 object of another namespace</source>
        <translation>1 objeto de otro namespace</translation>
    </message>
    <message>
        <source>%1 objects of other namespaces</source>
        <translation>%1 objetos de otros namespaces</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 y %2</translation>
    </message>
    <message>
        <source>%1 is not drawn</source>
        <translation>no se dibuja %1</translation>
    </message>
    <message>
        <source>%1 are not drawn</source>
        <translation>no se dibujan %1</translation>
    </message>
    <message>
        <source>1 role or binding</source>
        <translation>1 rol o vinculación</translation>
    </message>
    <message>
        <source>%1 roles and bindings</source>
        <translation>%1 roles y vinculaciones</translation>
    </message>
    <message>
        <source>1 call to or from another namespace is not drawn.</source>
        <translation>No se dibuja 1 llamada hacia o desde otro namespace.</translation>
    </message>
    <message>
        <source>%1 calls to or from other namespaces are not drawn.</source>
        <translation>No se dibujan %1 llamadas hacia o desde otros namespaces.</translation>
    </message>
    <message>
        <source>The application as data (JSON)</source>
        <translation>La aplicación como datos (JSON)</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Pregunta</translation>
    </message>
    <message>
        <source>Now you</source>
        <translation>Ahora tú</translation>
    </message>
    <message>
        <source>Your turn</source>
        <translation>Te toca</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>Objetivos</translation>
    </message>
    <message>
        <source>All the time</source>
        <translation>Todo el tiempo</translation>
    </message>
    <message>
        <source>Web page, step by step (HTML)</source>
        <translation>Página web, paso a paso (HTML)</translation>
    </message>
    <message>
        <source>Show the answer</source>
        <translation>Ver la respuesta</translation>
    </message>
    <message>
        <source>Tick your answer before you turn the page.</source>
        <translation>Marca tu respuesta antes de pasar la página.</translation>
    </message>
    <message>
        <source>Step %1 of %2</source>
        <translation>Paso %1 de %2</translation>
    </message>
    <message>
        <source>the picture is of an earlier step</source>
        <translation>la imagen es de un paso anterior</translation>
    </message>
    <message>
        <source>The picture in words</source>
        <translation>La imagen en palabras</translation>
    </message>
    <message>
        <source>Enlarge</source>
        <translation>Ampliar</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>Ajustar</translation>
    </message>
    <message>
        <source>All steps</source>
        <translation>Todos los pasos</translation>
    </message>
    <message>
        <source>One by one</source>
        <translation>Uno a uno</translation>
    </message>
    <message>
        <source>Print</source>
        <translation>Imprimir</translation>
    </message>
    <message>
        <source>Name:</source>
        <translation>Nombre:</translation>
    </message>
    <message>
        <source>Date:</source>
        <translation>Fecha:</translation>
    </message>
    <message>
        <source>Steps</source>
        <translation>Pasos</translation>
    </message>
    <message>
        <source>Back</source>
        <comment>to the step before</comment>
        <translation>Atrás</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Reproducir</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pausa</translation>
    </message>
    <message>
        <source>Next</source>
        <comment>step</comment>
        <translation>Siguiente</translation>
    </message>
    <message>
        <source>Step</source>
        <translation>Paso</translation>
    </message>
    <message>
        <source>← → step · Space plays · Home, End · digits answer</source>
        <translation>← → paso · Espacio reproduce · Inicio, Fin · las cifras responden</translation>
    </message>
    <message>
        <source>The pictures need JavaScript, in a browser of 2023 or later. All sentences are below.</source>
        <translation>Las imágenes necesitan JavaScript, en un navegador de 2023 o posterior. Todas las frases están debajo.</translation>
    </message>
    <message>
        <source>Only %1 of the %2 steps have a picture of their own.</source>
        <translation>Solo %1 de los %2 pasos tienen imagen propia.</translation>
    </message>
    <message>
        <source>The page has more than 3 MB, even with one picture.</source>
        <translation>La página ocupa más de 3 MB, incluso con una sola imagen.</translation>
    </message>
    <message>
        <source>The picture shows the control plane, the network and the workers.</source>
        <translation>La imagen muestra el control plane, la red y los workers.</translation>
    </message>
    <message>
        <source>The picture shows the workloads and the workers.</source>
        <translation>La imagen muestra las cargas y los workers.</translation>
    </message>
    <message>
        <source>The picture shows the traffic, the Services and the workers.</source>
        <translation>La imagen muestra el tráfico, los Services y los workers.</translation>
    </message>
    <message>
        <source>The picture shows the objects of the application.</source>
        <translation>La imagen muestra los objetos de la aplicación.</translation>
    </message>
    <message>
        <source>Parts that are not listed: %1</source>
        <translation>Partes que no están en la lista: %1</translation>
    </message>
    <message>
        <source>This stands out: %1</source>
        <translation>Destaca esto: %1</translation>
    </message>
    <message>
        <source>Each box is a group, which has a page of its own.</source>
        <translation>Cada caja es un grupo, que tiene su propia página.</translation>
    </message>
    <message>
        <source>A Service without a box is on another page, too.</source>
        <translation>Un Service sin caja está también en otra página.</translation>
    </message>
    <message>
        <source>nothing that was chosen is in the diagram</source>
        <translation>nada de lo elegido está en el diagrama</translation>
    </message>
    <message>
        <source>%1 is written without its simulation, which could not be opened again: %2</source>
        <translation>%1 se escribe sin su simulación, que no se podría volver a abrir: %2</translation>
    </message>
    <message>
        <source>an animation is not a single picture</source>
        <translation>una animación no es una sola imagen</translation>
    </message>
    <message>
        <source>JSON describes only the print layout of the application</source>
        <translation>JSON solo describe el diseño de impresión de la aplicación</translation>
    </message>
    <message>
        <source>Animation (GIF)</source>
        <translation>Animación (GIF)</translation>
    </message>
    <message>
        <source>%1; end the animation&apos;s name with %2</source>
        <translation>%1; haz que el nombre de la animación termine en %2</translation>
    </message>
    <message>
        <source>This build of Maqueta writes no %1. An animation can be saved as %2.</source>
        <translation>Esta versión de Maqueta no escribe %1. Una animación se puede guardar como %2.</translation>
    </message>
    <message>
        <source>The layout has many pages.</source>
        <translation>El diseño tiene muchas páginas.</translation>
    </message>
    <message>
        <source>The layout has %1 pages. In an SVG or a PNG they are one below the other.</source>
        <translation>El diseño tiene %1 páginas. En un SVG o un PNG van una debajo de otra.</translation>
    </message>
    <message>
        <source>The layout needs %1 × %2 mm, and its page has %3 × %4 mm.</source>
        <translation>El diseño necesita %1 × %2 mm, y su página tiene %3 × %4 mm.</translation>
    </message>
    <message>
        <source>the animation could not be created</source>
        <translation>no se pudo crear la animación</translation>
    </message>
    <message>
        <source>The animation ends at %1.</source>
        <translation>La animación termina en %1.</translation>
    </message>
    <message>
        <source>The animation begins at %1.</source>
        <translation>La animación empieza en %1.</translation>
    </message>
    <message>
        <source>Open the exercise in Maqueta to solve it and submit your work.</source>
        <translation>Abre el ejercicio en Maqueta para resolverlo y entregarlo.</translation>
    </message>
    <message>
        <source>Calls are read from addresses in the pods’ configuration, and none was found.</source>
        <translation>Las llamadas se leen de las direcciones en la configuración de los pods, y no se encontró ninguna.</translation>
    </message>
    <message>
        <source>Dashed calls are guessed from NetworkPolicies, shared ConfigMaps or names.</source>
        <translation>Las llamadas discontinuas se deducen de NetworkPolicies, ConfigMaps compartidos o nombres.</translation>
    </message>
    <message>
        <source>1 is only counted</source>
        <translation>1 solo se cuenta</translation>
    </message>
    <message>
        <source>%1 are only counted</source>
        <translation>%1 solo se cuentan</translation>
    </message>
    <message>
        <source>Not drawn: %1</source>
        <translation>Sin dibujar: %1</translation>
    </message>
    <message>
        <source>The architecture of the cluster</source>
        <translation>La arquitectura del clúster</translation>
    </message>
    <message>
        <source>The smallest text of this slide has only %1 pt.</source>
        <translation>El texto más pequeño de esta diapositiva solo tiene %1 pt.</translation>
    </message>
    <message>
        <source>1 etcd machine</source>
        <translation>1 máquina de etcd</translation>
    </message>
    <message>
        <source>%1 etcd machines</source>
        <translation>%1 máquinas de etcd</translation>
    </message>
    <message>
        <source>%1 others</source>
        <translation>otros %1</translation>
    </message>
    <message>
        <source>1 other</source>
        <translation>otro más</translation>
    </message>
    <message>
        <source>Steps that have no room here: %1.</source>
        <translation>Pasos que no caben aquí: %1.</translation>
    </message>
    <message>
        <source>Answer: %1. %2</source>
        <translation>Respuesta: %1. %2</translation>
    </message>
    <message>
        <source>Teacher&apos;s sheet, with the answers</source>
        <translation>Hoja del profesor, con las respuestas</translation>
    </message>
    <message>
        <source>Sheet for the class</source>
        <translation>Hoja para la clase</translation>
    </message>
    <message>
        <source>A storyboard does not show your notes.</source>
        <translation>Las viñetas no muestran tus notas.</translation>
    </message>
</context>
<context>
    <name>ExternalCommands</name>
    <message>
        <source>Maqueta cannot open a port for kubectl on this computer.</source>
        <translation>Maqueta no puede abrir un puerto para kubectl en este ordenador.</translation>
    </message>
    <message>
        <source>The editor opens only texts of up to 1 MiB.</source>
        <translation>El editor solo abre textos de hasta 1 MiB.</translation>
    </message>
</context>
<context>
    <name>Facts</name>
    <message>
        <source>%1: raw %2, %3 of 100, weight %4: %5</source>
        <translation>%1: bruto %2, %3 de 100, peso %4: %5</translation>
    </message>
</context>
<context>
    <name>Faults</name>
    <message>
        <source>Pause it</source>
        <translation>Ponerlo en pausa</translation>
    </message>
    <message>
        <source>Pause a process</source>
        <translation>Pausar proceso</translation>
    </message>
    <message>
        <source>Drop it on a process: it stands still, and nobody is told</source>
        <translation>Suéltalo en un proceso: se queda parado y nadie se entera</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>stands still</source>
        <translation>está parado</translation>
    </message>
    <message>
        <source>Crash loop</source>
        <translation>Caídas en bucle</translation>
    </message>
    <message>
        <source>Drop it on a process: it ends again a while after each start</source>
        <translation>Suéltalo en un proceso: vuelve a caer poco después de cada arranque</translation>
    </message>
    <message>
        <source>crashes</source>
        <translation>se cae</translation>
    </message>
    <message>
        <source>ends again and again</source>
        <translation>acaba una y otra vez</translation>
    </message>
    <message>
        <source>Skew its clock</source>
        <translation>Desajustar su reloj</translation>
    </message>
    <message>
        <source>Skew a clock</source>
        <translation>Desajustar un reloj</translation>
    </message>
    <message>
        <source>Drop it on a machine: its clock runs too fast</source>
        <translation>Suéltalo sobre una máquina: su reloj se adelanta</translation>
    </message>
    <message>
        <source>clock</source>
        <translation>reloj</translation>
    </message>
    <message>
        <source>time runs wrong</source>
        <translation>su hora va mal</translation>
    </message>
    <message>
        <source>Slow disk</source>
        <translation>Disco lento</translation>
    </message>
    <message>
        <source>Drop it on a control plane: etcd waits for each sync</source>
        <translation>Suéltalo en un control plane: etcd espera a cada sincronización</translation>
    </message>
    <message>
        <source>slow disk</source>
        <translation>disco lento</translation>
    </message>
    <message>
        <source>each write waits</source>
        <translation>cada escritura espera</translation>
    </message>
    <message>
        <source>Full disk</source>
        <translation>Disco lleno</translation>
    </message>
    <message>
        <source>Drop it on a control plane: its etcd ends at the next write</source>
        <translation>Suéltalo sobre un control plane: su etcd termina en la próxima escritura</translation>
    </message>
    <message>
        <source>disk full</source>
        <translation>lleno</translation>
    </message>
    <message>
        <source>etcd ends at each write</source>
        <translation>etcd termina en cada escritura</translation>
    </message>
    <message>
        <source>Fill etcd&apos;s database</source>
        <translation>Llenar la base de datos de etcd</translation>
    </message>
    <message>
        <source>Full database</source>
        <translation>Base de datos llena</translation>
    </message>
    <message>
        <source>Drop it on a control plane: etcd&apos;s quota is used up, and nobody can write</source>
        <translation>Suéltalo sobre un control plane: etcd agota su cuota y nadie puede escribir</translation>
    </message>
    <message>
        <source>database full</source>
        <translation>base de datos llena</translation>
    </message>
    <message>
        <source>etcd takes no writes</source>
        <translation>etcd no admite escrituras</translation>
    </message>
    <message>
        <source>Lose the disk</source>
        <translation>Perder el disco</translation>
    </message>
    <message>
        <source>Lost disk</source>
        <translation>Disco perdido</translation>
    </message>
    <message>
        <source>Drop it on a control plane: etcd&apos;s data is gone</source>
        <translation>Suéltalo en un control plane: los datos de etcd se pierden</translation>
    </message>
    <message>
        <source>disk lost</source>
        <translation>sin disco</translation>
    </message>
    <message>
        <source>etcd&apos;s data is gone</source>
        <translation>los datos de etcd se perdieron</translation>
    </message>
    <message>
        <source>Damage etcd&apos;s log</source>
        <translation>Dañar el log de etcd</translation>
    </message>
    <message>
        <source>Damaged log</source>
        <translation>Log dañado</translation>
    </message>
    <message>
        <source>log damaged</source>
        <translation>log roto</translation>
    </message>
    <message>
        <source>etcd cannot start</source>
        <translation>etcd no puede arrancar</translation>
    </message>
    <message>
        <source>Slow link</source>
        <translation>Enlace lento</translation>
    </message>
    <message>
        <source>Drop it on a machine, or on the network between two: messages take longer</source>
        <translation>Suéltalo en una máquina, o en la red entre dos: los mensajes tardan más</translation>
    </message>
    <message>
        <source>slow link</source>
        <translation>enlace lento</translation>
    </message>
    <message>
        <source>messages take longer</source>
        <translation>los mensajes tardan más</translation>
    </message>
    <message>
        <source>Lose messages</source>
        <translation>Perder mensajes</translation>
    </message>
    <message>
        <source>Lost messages</source>
        <translation>Mensajes perdidos</translation>
    </message>
    <message>
        <source>Drop it on a machine, or on the network between two: messages are lost</source>
        <translation>Suéltalo en una máquina, o en la red entre dos: se pierden mensajes</translation>
    </message>
    <message>
        <source>loses</source>
        <translation>pierde</translation>
    </message>
    <message>
        <source>messages get lost</source>
        <translation>se pierden mensajes</translation>
    </message>
    <message>
        <source>Deliver messages twice</source>
        <translation>Entregar mensajes dos veces</translation>
    </message>
    <message>
        <source>Duplication</source>
        <translation>Duplicación</translation>
    </message>
    <message>
        <source>Drop it on a machine, or on the network between two: messages arrive twice</source>
        <translation>Suéltalo en una máquina, o en la red entre dos: los mensajes llegan dos veces</translation>
    </message>
    <message>
        <source>twice</source>
        <translation>duplica</translation>
    </message>
    <message>
        <source>messages come twice</source>
        <translation>llegan mensajes dos veces</translation>
    </message>
    <message>
        <source>Make it crash repeatedly</source>
        <translation>Hacer que se caiga una y otra vez</translation>
    </message>
    <message>
        <source>Drop it on a control plane: an entry of etcd&apos;s log is corrupted</source>
        <translation>Suéltalo en un control plane: una entrada del log de etcd se estropea</translation>
    </message>
    <message>
        <source>Reorder messages</source>
        <translation>Desordenar mensajes</translation>
    </message>
    <message>
        <source>Reordering</source>
        <translation>Reordenación</translation>
    </message>
    <message>
        <source>Drop it on a machine, or on the network between two: messages arrive out of order</source>
        <translation>Suéltalo en una máquina, o en la red entre dos: los mensajes llegan desordenados</translation>
    </message>
    <message>
        <source>reorders</source>
        <translation>reordena</translation>
    </message>
    <message>
        <source>messages out of order</source>
        <translation>mensajes desordenados</translation>
    </message>
    <message>
        <source>Low bandwidth</source>
        <translation>Enlace limitado</translation>
    </message>
    <message>
        <source>Drop it on a machine, or on the network between two: the bandwidth is limited</source>
        <translation>Suéltalo en una máquina, o en la red entre dos: se limita el ancho de banda</translation>
    </message>
    <message>
        <source>limited</source>
        <translation>limitado</translation>
    </message>
    <message>
        <source>low bandwidth</source>
        <translation>poco ancho de banda</translation>
    </message>
</context>
<context>
    <name>Fields</name>
    <message>
        <source>Selectors find this object by its labels.</source>
        <translation>Los selectores encuentran este objeto por sus etiquetas.</translation>
    </message>
    <message>
        <source>Annotations are notes for people and tools, and no selector reads them.</source>
        <translation>Las anotaciones son notas para personas y herramientas, y ningún selector las lee.</translation>
    </message>
    <message>
        <source>The type says who can reach it: the cluster alone, or also those outside.</source>
        <translation>El tipo dice quién llega a él: solo el clúster, o también los de fuera.</translation>
    </message>
    <message>
        <source>The Service leads to the ready pods that have all of these labels.</source>
        <translation>El Service lleva a los pods listos que tienen todas estas etiquetas.</translation>
    </message>
    <message>
        <source>The DNS answers with this name, and no pod is asked.</source>
        <translation>El DNS responde con este nombre, y no se pregunta a ningún pod.</translation>
    </message>
    <message>
        <source>With session affinity a caller&apos;s address decides which pod answers.</source>
        <translation>Con afinidad de sesión, la dirección de quien llama decide qué pod responde.</translation>
    </message>
    <message>
        <source>Callers reach the Service at this port.</source>
        <translation>Quien llama llega al Service por este puerto.</translation>
    </message>
    <message>
        <source>The Service passes connections on to this number or name of a port.</source>
        <translation>El Service pasa las conexiones a este número o nombre de puerto.</translation>
    </message>
    <message>
        <source>Every node opens this port, and the API chooses one if you do not.</source>
        <translation>Todos los nodos abren este puerto, y la API elige uno si no lo haces tú.</translation>
    </message>
    <message>
        <source>A rule takes the requests for one host name, or for all if it has none.</source>
        <translation>Una regla toma las peticiones de un nombre de host, o las de todos si no tiene ninguno.</translation>
    </message>
    <message>
        <source>The class says which ingress controller carries out these rules.</source>
        <translation>La clase dice qué controlador de ingress aplica estas reglas.</translation>
    </message>
    <message>
        <source>These hosts are served over HTTPS with the certificate in the Secret.</source>
        <translation>Estos hosts se sirven por HTTPS con el certificado del Secret.</translation>
    </message>
    <message>
        <source>The longest path that matches a request decides which Service gets it.</source>
        <translation>La ruta más larga que coincide con una petición decide qué Service la recibe.</translation>
    </message>
    <message>
        <source>A prefix also matches every path below it.</source>
        <translation>Un prefijo coincide también con todas las rutas que hay debajo.</translation>
    </message>
    <message>
        <source>A connection comes in when one rule allows both its caller and its port.</source>
        <translation>Una conexión entra cuando una regla permite su origen y su puerto.</translation>
    </message>
    <message>
        <source>A connection goes out when one rule allows both its target and its port.</source>
        <translation>Una conexión sale cuando una regla permite su destino y su puerto.</translation>
    </message>
    <message>
        <source>These are ports of the pods, and not those of their Service.</source>
        <translation>Son puertos de los pods, y no los de su Service.</translation>
    </message>
    <message>
        <source>A range such as 10.0.0.0/24 stands for addresses outside the cluster.</source>
        <translation>Un rango como 10.0.0.0/24 representa direcciones de fuera del clúster.</translation>
    </message>
    <message>
        <source>The type says which keys a Secret must have.</source>
        <translation>El tipo dice qué claves debe tener un Secret.</translation>
    </message>
    <message>
        <source>A claim is bound only to a volume that allows its kind of access.</source>
        <translation>Un claim solo se vincula a un volumen que permite su tipo de acceso.</translation>
    </message>
    <message>
        <source>A claim and a volume fit together only when they name the same class.</source>
        <translation>Un claim y un volumen solo encajan si indican la misma clase.</translation>
    </message>
    <message>
        <source>The claim asks for a volume of at least this size.</source>
        <translation>El claim pide un volumen de al menos este tamaño.</translation>
    </message>
    <message>
        <source>The volume serves a claim that asks for this much or less.</source>
        <translation>El volumen sirve a un claim que pide esto o menos.</translation>
    </message>
    <message>
        <source>The API refuses whatever would take the namespace beyond one of these limits.</source>
        <translation>La API rechaza lo que llevaría al namespace más allá de uno de estos límites.</translation>
    </message>
    <message>
        <source>A cordoned node keeps its pods and gets no new ones.</source>
        <translation>Un nodo acordonado conserva sus pods y no recibe otros.</translation>
    </message>
    <message>
        <source>A taint keeps away every pod that does not tolerate it.</source>
        <translation>Un taint aparta a todos los pods que no lo toleran.</translation>
    </message>
    <message>
        <source>A volume belongs to the pod, and each container may mount it.</source>
        <translation>Un volumen pertenece al pod, y cada contenedor puede montarlo.</translation>
    </message>
    <message>
        <source>This says when the kubelet starts a container again that has ended.</source>
        <translation>Esto dice cuándo vuelve a arrancar el kubelet un contenedor que ha terminado.</translation>
    </message>
    <message>
        <source>A pod that is told to end is killed after this many seconds.</source>
        <translation>Un pod al que se pide terminar se corta a la fuerza tras estos segundos.</translation>
    </message>
    <message>
        <source>The pods speak to the API as this account, and have its roles.</source>
        <translation>Los pods hablan con la API como esta cuenta, y tienen sus roles.</translation>
    </message>
    <message>
        <source>The pods run only on nodes that have all of these labels.</source>
        <translation>Los pods solo se ejecutan en nodos que tienen todas estas etiquetas.</translation>
    </message>
    <message>
        <source>The pods go to this node, and no scheduler is asked.</source>
        <translation>Los pods van a este nodo, sin preguntar a ningún scheduler.</translation>
    </message>
    <message>
        <source>Only the scheduler of this name places the pods.</source>
        <translation>Solo el scheduler con este nombre coloca los pods.</translation>
    </message>
    <message>
        <source>A pod of higher priority may push others off a full node.</source>
        <translation>Un pod de mayor prioridad puede echar a otros de un nodo lleno.</translation>
    </message>
    <message>
        <source>The scheduler keeps the numbers of these pods in all places close together.</source>
        <translation>El scheduler mantiene parecido el número de estos pods en todos los lugares.</translation>
    </message>
    <message>
        <source>Logs and events call the container by this name.</source>
        <translation>Los logs y los eventos llaman al contenedor por este nombre.</translation>
    </message>
    <message>
        <source>The container runs this image, and another one replaces the pods.</source>
        <translation>El contenedor ejecuta esta imagen, y con otra se sustituyen los pods.</translation>
    </message>
    <message>
        <source>This says when the kubelet fetches the image before a start.</source>
        <translation>Esto dice cuándo descarga el kubelet la imagen antes de arrancar.</translation>
    </message>
    <message>
        <source>The program gets these arguments, and $(NAME) stands for a variable.</source>
        <translation>El programa recibe estos argumentos, y $(NOMBRE) representa una variable.</translation>
    </message>
    <message>
        <source>A Service or a probe can ask for a port by its number or by its name.</source>
        <translation>Un Service o una sonda puede pedir un puerto por su número o por su nombre.</translation>
    </message>
    <message>
        <source>The container gets these variables when it starts, and never sees later changes.</source>
        <translation>El contenedor recibe estas variables al arrancar, y no ve los cambios posteriores.</translation>
    </message>
    <message>
        <source>Each key of these objects becomes a variable of the same name.</source>
        <translation>Cada clave de estos objetos se convierte en una variable del mismo nombre.</translation>
    </message>
    <message>
        <source>The container sees the files of each volume in this folder.</source>
        <translation>El contenedor ve los archivos de cada volumen en esta carpeta.</translation>
    </message>
    <message>
        <source>A pod gets traffic only while this readiness probe succeeds.</source>
        <translation>Un pod solo recibe tráfico mientras esta sonda de readiness tiene éxito.</translation>
    </message>
    <message>
        <source>The kubelet restarts the container when this liveness probe fails.</source>
        <translation>El kubelet reinicia el contenedor cuando falla esta sonda de liveness.</translation>
    </message>
    <message>
        <source>The other probes wait until this startup probe has succeeded once.</source>
        <translation>Las otras sondas esperan hasta que esta sonda de arranque tiene éxito una vez.</translation>
    </message>
    <message>
        <source>The kubelet waits this many seconds before the first try.</source>
        <translation>El kubelet espera estos segundos antes del primer intento.</translation>
    </message>
    <message>
        <source>The kubelet tries again after this many seconds.</source>
        <translation>El kubelet lo intenta de nuevo tras estos segundos.</translation>
    </message>
    <message>
        <source>A try fails when it has no answer within this many seconds.</source>
        <translation>Un intento falla si no tiene respuesta en estos segundos.</translation>
    </message>
    <message>
        <source>The probe has failed after this many failed tries in a row.</source>
        <translation>La sonda ha fallado tras estos intentos fallidos seguidos.</translation>
    </message>
    <message>
        <source>The data lies in this folder of whichever node runs the pod.</source>
        <translation>Los datos están en esta carpeta del nodo que ejecute el pod.</translation>
    </message>
    <message>
        <source>The pods are evicted this many seconds after the taint has come.</source>
        <translation>Los pods se desalojan estos segundos después de que llegue el taint.</translation>
    </message>
    <message>
        <source>A pod only goes to a place where one of these pods runs.</source>
        <translation>Un pod solo va a un lugar donde se ejecuta uno de estos pods.</translation>
    </message>
    <message>
        <source>The scheduler prefers places where one of these pods runs.</source>
        <translation>El scheduler prefiere los lugares donde se ejecuta uno de estos pods.</translation>
    </message>
    <message>
        <source>A pod never goes to a place where one of these pods runs.</source>
        <translation>Un pod nunca va a un lugar donde se ejecuta uno de estos pods.</translation>
    </message>
    <message>
        <source>The scheduler avoids places where one of these pods runs.</source>
        <translation>El scheduler evita los lugares donde se ejecuta uno de estos pods.</translation>
    </message>
    <message>
        <source>Nodes with the same value of this label count as one place.</source>
        <translation>Los nodos con el mismo valor de esta etiqueta cuentan como un lugar.</translation>
    </message>
    <message>
        <source>One place may have this many pods more than another.</source>
        <translation>Un lugar puede tener estos pods más que otro.</translation>
    </message>
    <message>
        <source>This says what a pod does that would exceed the skew.</source>
        <translation>Esto dice qué hace un pod que superaría el desvío.</translation>
    </message>
    <message>
        <source>The controller keeps this many pods, unless an autoscaler sets the number.</source>
        <translation>El controlador mantiene estos pods, salvo que un autoescalador fije el número.</translation>
    </message>
    <message>
        <source>The workload owns the pods that match, so its own pods must have these labels.</source>
        <translation>La carga de trabajo posee los pods que coinciden, así que los suyos deben tener estas etiquetas.</translation>
    </message>
    <message>
        <source>A new pod counts as available once it has been ready for this many seconds.</source>
        <translation>Un pod nuevo cuenta como disponible cuando lleva estos segundos listo.</translation>
    </message>
    <message>
        <source>This many old templates are kept, so that an update can be taken back.</source>
        <translation>Se guardan estas plantillas antiguas, para poder deshacer una actualización.</translation>
    </message>
    <message>
        <source>The strategy says how pods follow a change of the template.</source>
        <translation>La estrategia dice cómo siguen los pods un cambio de la plantilla.</translation>
    </message>
    <message>
        <source>An update without progress is reported as failed after this many seconds.</source>
        <translation>Una actualización que no avanza se da por fallida tras estos segundos.</translation>
    </message>
    <message>
        <source>An update may run this number or share of pods more than wanted.</source>
        <translation>Una actualización puede ejecutar este número o porcentaje de pods de más.</translation>
    </message>
    <message>
        <source>An update may leave this number or share of the wanted pods unavailable.</source>
        <translation>Una actualización puede dejar no disponible este número o porcentaje de los pods deseados.</translation>
    </message>
    <message>
        <source>Pods with a lower number than this partition keep the old template.</source>
        <translation>Los pods con un número menor que esta partición conservan la plantilla antigua.</translation>
    </message>
    <message>
        <source>Each pod gets a name of its own in the DNS below this Service.</source>
        <translation>Cada pod recibe un nombre propio en el DNS bajo este Service.</translation>
    </message>
    <message>
        <source>Each pod gets a claim of its own from each template, and keeps it.</source>
        <translation>Cada pod recibe su propio claim de cada plantilla, y lo conserva.</translation>
    </message>
    <message>
        <source>The Job is done when this many pods have succeeded.</source>
        <translation>El Job termina cuando estos pods han acabado bien.</translation>
    </message>
    <message>
        <source>The Job runs at most this many pods at the same time.</source>
        <translation>El Job ejecuta como mucho estos pods al mismo tiempo.</translation>
    </message>
    <message>
        <source>The Job gives up after this many failures.</source>
        <translation>El Job se rinde tras estos fallos.</translation>
    </message>
    <message>
        <source>The Job fails when it has run for this many seconds.</source>
        <translation>El Job falla cuando lleva estos segundos en marcha.</translation>
    </message>
    <message>
        <source>The Job and its pods are deleted this many seconds after its end.</source>
        <translation>El Job y sus pods se borran estos segundos después de su final.</translation>
    </message>
    <message>
        <source>The five parts say at which minute, hour, day, month and weekday a Job starts.</source>
        <translation>Las cinco partes dicen en qué minuto, hora, día, mes y día de la semana empieza un Job.</translation>
    </message>
    <message>
        <source>The schedule is read in this time zone, such as Europe/Madrid.</source>
        <translation>El horario se lee en esta zona horaria, por ejemplo Europe/Madrid.</translation>
    </message>
    <message>
        <source>This says what happens when the next run is due too early.</source>
        <translation>Esto dice qué pasa cuando la siguiente ejecución llega demasiado pronto.</translation>
    </message>
    <message>
        <source>This many Jobs that succeeded are kept with their pods.</source>
        <translation>Se guardan estos Jobs que acabaron bien, con sus pods.</translation>
    </message>
    <message>
        <source>The autoscaler sets the replicas of this workload.</source>
        <translation>El autoescalador fija las réplicas de esta carga de trabajo.</translation>
    </message>
    <message>
        <source>The autoscaler never asks for fewer pods than this.</source>
        <translation>El autoescalador nunca pide menos pods que estos.</translation>
    </message>
    <message>
        <source>The autoscaler never asks for more pods than this.</source>
        <translation>El autoescalador nunca pide más pods que estos.</translation>
    </message>
    <message>
        <source>A drain evicts no pod when fewer than this number or share would stay ready.</source>
        <translation>Un drain no desaloja ningún pod si quedaran listos menos que este número o porcentaje.</translation>
    </message>
    <message>
        <source>A drain waits while this number or share of the pods is not ready.</source>
        <translation>Un drain espera mientras este número o porcentaje de los pods no está listo.</translation>
    </message>
    <message>
        <source>The budget counts the pods that have all of these labels.</source>
        <translation>El presupuesto cuenta los pods que tienen todas estas etiquetas.</translation>
    </message>
    <message>
        <source>The policy applies to the pods that have all of these labels.</source>
        <translation>La política se aplica a los pods que tienen todas estas etiquetas.</translation>
    </message>
    <message>
        <source>In a direction that the policy covers, whatever no rule allows is refused.</source>
        <translation>En un sentido controlado se rechaza todo lo que ninguna regla permite.</translation>
    </message>
    <message>
        <source>A preference with a higher weight, from 1 to 100, counts for more.</source>
        <translation>Una preferencia con más peso, de 1 a 100, cuenta más.</translation>
    </message>
</context>
<context>
    <name>FileReader</name>
    <message>
        <source>image %1</source>
        <translation>imagen %1</translation>
    </message>
    <message>
        <source>With these files the pod tells the API who it is. The token ends with the pod.</source>
        <translation>Con estos archivos el pod le dice a la API quién es. El token acaba con el pod.</translation>
    </message>
    <message>
        <source>The kubelet copies it from the %1, and follows its changes unless it is mounted with subPath.</source>
        <translation>El kubelet lo copia del %1 y sigue sus cambios, salvo que se monte con subPath.</translation>
    </message>
    <message>
        <source>Claim %1</source>
        <translation>Claim %1</translation>
    </message>
    <message>
        <source>This claim was made for the pod, and goes with it.</source>
        <translation>Este claim se creó para el pod y desaparece con él.</translation>
    </message>
    <message>
        <source>It lies on a claim&apos;s volume, so it outlives the pod.</source>
        <translation>Está en el volumen de un claim, así que sobrevive al pod.</translation>
    </message>
    <message>
        <source>It lies on the node. It outlives the pod, but a pod on another node does not have it.</source>
        <translation>Está en el nodo. Sobrevive al pod, pero un pod de otro nodo no lo tiene.</translation>
    </message>
    <message>
        <source>The kubelet writes it from what the API holds.</source>
        <translation>El kubelet lo escribe a partir de lo que guarda la API.</translation>
    </message>
    <message>
        <source>The model lacks this sort of volume, so it begins empty and goes with the pod.</source>
        <translation>El modelo no tiene este tipo de volumen, así que empieza vacío y desaparece con el pod.</translation>
    </message>
    <message>
        <source>It lies in an emptyDir. It outlives a restart of the container, and goes with the pod.</source>
        <translation>Está en un emptyDir. Sobrevive a un reinicio del contenedor y desaparece con el pod.</translation>
    </message>
    <message>
        <source>The container has changed something in it. That is lost when the container starts again.</source>
        <translation>El contenedor ha cambiado algo dentro. Eso se pierde cuando el contenedor vuelve a arrancar.</translation>
    </message>
    <message>
        <source>The container has written it. It is lost when the container starts again.</source>
        <translation>Lo ha escrito el contenedor. Se pierde cuando el contenedor vuelve a arrancar.</translation>
    </message>
    <message>
        <source>The container has removed it. It is back when the container starts again.</source>
        <translation>Lo ha borrado el contenedor. Reaparece cuando el contenedor vuelve a arrancar.</translation>
    </message>
    <message>
        <source>It comes from the image.</source>
        <translation>Viene de la imagen.</translation>
    </message>
    <message>
        <source>The node puts it there when the container starts.</source>
        <translation>El nodo lo pone ahí cuando arranca el contenedor.</translation>
    </message>
    <message>
        <source>There is no such file at this moment.</source>
        <translation>Ese archivo no existe en este momento.</translation>
    </message>
    <message>
        <source>Its value is a secret, so it is hidden.</source>
        <translation>Su valor es secreto, así que está oculto.</translation>
    </message>
    <message>
        <source>The file is empty.</source>
        <translation>El archivo está vacío.</translation>
    </message>
    <message>
        <source>This is a program, so it has no text to show.</source>
        <translation>Es un programa, así que no tiene texto que mostrar.</translation>
    </message>
    <message>
        <source>This is a binary file, so it has no text to show.</source>
        <translation>Es un archivo binario, así que no tiene texto que mostrar.</translation>
    </message>
    <message>
        <source>Only the first %1 are shown.</source>
        <translation>Solo se muestran los primeros %1.</translation>
    </message>
    <message>
        <source>beyond the pod</source>
        <translation>más que el pod</translation>
    </message>
    <message>
        <source>as long as the pod</source>
        <translation>lo que el pod</translation>
    </message>
    <message>
        <source>until a restart</source>
        <translation>hasta un reinicio</translation>
    </message>
</context>
<context>
    <name>FileWriter</name>
    <message>
        <source>Nothing was written. %1</source>
        <translation>No se ha escrito nada. %1</translation>
    </message>
</context>
<context>
    <name>FindText</name>
    <message>
        <source>Select all %1 nodes</source>
        <translation>Seleccionar los %1 nodos</translation>
    </message>
    <message>
        <source>%1 more pods</source>
        <translation>%1 pods más</translation>
    </message>
</context>
<context>
    <name>Findings</name>
    <message>
        <source>goal {number} is not met</source>
        <translation>el objetivo {number} no se cumple</translation>
    </message>
    <message>
        <source>goal {number} is not met ({now})</source>
        <translation>el objetivo {number} no se cumple ({now})</translation>
    </message>
    <message>
        <source>The lesson does not play: {why}.</source>
        <translation>La lección no se reproduce: {why}.</translation>
    </message>
    <message>
        <source>The moment of every sentence comes.</source>
        <translation>El momento de cada frase llega.</translation>
    </message>
    <message>
        <source>This file has no solution, so none was tried.</source>
        <translation>Este archivo no tiene solución, así que no se probó ninguna.</translation>
    </message>
    <message>
        <source>Your solution fails: {why}.</source>
        <translation>Tu solución falla: {why}.</translation>
    </message>
    <message>
        <source>Your solution meets every goal.</source>
        <translation>Tu solución cumple todos los objetivos.</translation>
    </message>
    <message>
        <source>Doing nothing solves it. Add a goal that your solution has made true.</source>
        <translation>Se resuelve sin hacer nada. Añade un objetivo que tu solución haya logrado.</translation>
    </message>
    <message>
        <source>Doing nothing meets none.</source>
        <translation>Sin hacer nada no se cumple ninguno.</translation>
    </message>
    <message>
        <source>Doing nothing does not solve it, but meets {number} {number|goal|goals}.</source>
        <translation>Sin hacer nada no se resuelve, pero se {number|cumple|cumplen} {number} {number|objetivo|objetivos}.</translation>
    </message>
    <message>
        <source>Mistake {number} cannot be made: {why}.</source>
        <translation>El error {number} no se puede cometer: {why}.</translation>
    </message>
    <message>
        <source>Mistake {number} solves the exercise.</source>
        <translation>El error {number} resuelve el ejercicio.</translation>
    </message>
    <message>
        <source>Mistake {number} fails: {why}.</source>
        <translation>El error {number} falla: {why}.</translation>
    </message>
    <message>
        <source>with seed {seed}, {why}</source>
        <translation>con la semilla {seed}, {why}</translation>
    </message>
    <message>
        <source>Your solution needs luck: {why}.</source>
        <translation>Tu solución depende de la suerte: {why}.</translation>
    </message>
    <message>
        <source>The solution works with {number} other seeds, too.</source>
        <translation>La solución también funciona con otras {number} semillas.</translation>
    </message>
    <message>
        <source>It depends on how the start happens to look, which a later version may change: {why}.</source>
        <translation>Depende de cómo quedó el inicio, y una versión posterior puede cambiarlo: {why}.</translation>
    </message>
    <message>
        <source>{number} {number|text has|texts have} no Spanish yet.</source>
        <translation>{number} {number|texto aún no está|textos aún no están} en español.</translation>
    </message>
    <message>
        <source>{number} {number|text has|texts have} no English yet.</source>
        <translation>{number} {number|texto aún no está|textos aún no están} en inglés.</translation>
    </message>
    <message>
        <source>it counts once goal {number} is met</source>
        <translation>cuenta cuando se cumpla el objetivo {number}</translation>
    </message>
    <message>
        <source>rule {number} is broken {seconds} s into the exercise</source>
        <translation>la regla {number} se rompe {seconds} s después de empezar el ejercicio</translation>
    </message>
    <message>
        <source>same file as {name}</source>
        <translation>mismo archivo que {name}</translation>
    </message>
    <message>
        <source>same actions at the same moments as {name}</source>
        <translation>mismas acciones en los mismos momentos que {name}</translation>
    </message>
    <message>
        <source>typed the name {name}</source>
        <translation>escribió el nombre {name}</translation>
    </message>
    <message>
        <source>the newest readable of {count} submissions</source>
        <translation>la más reciente legible de {count} entregas</translation>
    </message>
    <message>
        <source>graded by the goals of an earlier version</source>
        <translation>calificada con los objetivos de una versión anterior</translation>
    </message>
</context>
<context>
    <name>FormText</name>
    <message>
        <source>Key</source>
        <translation>Clave</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>Basics</source>
        <translation>Básico</translation>
    </message>
    <message>
        <source>Nodes with</source>
        <translation>Nodos con</translation>
    </message>
    <message>
        <source>Write GET /ready 8080, TCP 8080, gRPC 8080 or run and a command.</source>
        <translation>Escribe GET /ready 8080, TCP 8080, gRPC 8080 o run y un comando.</translation>
    </message>
    <message>
        <source>The container names no port. Add one here: %1 8080</source>
        <translation>El contenedor no indica ningún puerto. Añade uno aquí: %1 8080</translation>
    </message>
    <message>
        <source>This can be changed, but not taken away.</source>
        <translation>Esto se puede cambiar, pero no quitar.</translation>
    </message>
    <message>
        <source>Each namespace needs a row of its own.</source>
        <translation>Cada namespace necesita su propia fila.</translation>
    </message>
    <message>
        <source>“%1” is no label. Write key=value, such as app=web.</source>
        <translation>«%1» no es una etiqueta. Escribe clave=valor, como app=web.</translation>
    </message>
    <message>
        <source>“%1” is no amount of CPU. Write cores (0.5) or thousandths (500m).</source>
        <translation>«%1» no es una cantidad de CPU. Escribe núcleos (0.5) o milésimas (500m).</translation>
    </message>
    <message>
        <source>“%1” is no size. Write 512Mi or 2Gi.</source>
        <translation>«%1» no es un tamaño. Escribe 512Mi o 2Gi.</translation>
    </message>
    <message>
        <source>A small m means thousandths of a byte. Write %1Mi.</source>
        <translation>Una m minúscula significa milésimas de byte. Escribe %1Mi.</translation>
    </message>
    <message>
        <source>Without a unit these are %1 bytes. Write %1Mi or %1Gi.</source>
        <translation>Sin unidad son %1 bytes. Escribe %1Mi o %1Gi.</translation>
    </message>
    <message>
        <source>A quote is opened and not closed.</source>
        <translation>Hay unas comillas sin cerrar.</translation>
    </message>
    <message>
        <source>Only a shell understands %1. Write sh -c &apos;…&apos; around it.</source>
        <translation>Solo un shell entiende %1. Escríbelo dentro de sh -c &apos;…&apos;.</translation>
    </message>
    <message>
        <source>%1 is too large.</source>
        <translation>%1 es demasiado grande.</translation>
    </message>
    <message>
        <source>“%1” is no whole number.</source>
        <translation>«%1» no es un número entero.</translation>
    </message>
    <message>
        <source>“%1” is no amount. Write 10, 500m or 2Gi.</source>
        <translation>«%1» no es una cantidad. Escribe 10, 500m o 2Gi.</translation>
    </message>
    <message>
        <source>every namespace</source>
        <translation>todos los namespaces</translation>
    </message>
    <message>
        <source>a page answers</source>
        <translation>una página responde</translation>
    </message>
    <message>
        <source>the port is open</source>
        <translation>el puerto está abierto</translation>
    </message>
    <message>
        <source>the health service answers</source>
        <translation>el servicio de salud responde</translation>
    </message>
    <message>
        <source>a command succeeds</source>
        <translation>un comando termina bien</translation>
    </message>
    <message>
        <source>none</source>
        <translation>ninguno</translation>
    </message>
    <message>
        <source>keep at least %1</source>
        <translation>mantener al menos %1</translation>
    </message>
    <message>
        <source>take at most %1 away</source>
        <translation>quitar como mucho %1</translation>
    </message>
    <message>
        <source>Add to %1</source>
        <translation>Añadir a %1</translation>
    </message>
    <message>
        <source>key=value</source>
        <translation>clave=valor</translation>
    </message>
    <message>
        <source>Enter changes it, and Delete removes it.</source>
        <translation>Intro lo cambia y Supr lo quita.</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Quitar %1</translation>
    </message>
    <message>
        <source>There is nothing to choose yet</source>
        <translation>Todavía no hay nada que elegir</translation>
    </message>
    <message>
        <source>in the YAML</source>
        <translation>en el YAML</translation>
    </message>
    <message>
        <source>The form cannot show this value, and leaves it alone.</source>
        <translation>El formulario no puede mostrar este valor, y no lo toca.</translation>
    </message>
    <message>
        <source>not let in</source>
        <translation>no puede entrar</translation>
    </message>
    <message>
        <source>as environment</source>
        <translation>como entorno</translation>
    </message>
    <message>
        <source>as files</source>
        <translation>como archivos</translation>
    </message>
    <message>
        <source>+ Add</source>
        <translation>+ Añadir</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Elegir…</translation>
    </message>
    <message>
        <source>New %1</source>
        <translation>%1 nuevo</translation>
    </message>
    <message>
        <source>Remove this row of %1</source>
        <translation>Quitar esta fila de %1</translation>
    </message>
    <message>
        <source>A row waits until it is complete.</source>
        <translation>Una fila espera hasta estar completa.</translation>
    </message>
    <message>
        <source>Suggestions for %1</source>
        <translation>Sugerencias para %1</translation>
    </message>
    <message>
        <source>%1: one less</source>
        <translation>%1: uno menos</translation>
    </message>
    <message>
        <source>%1: one more</source>
        <translation>%1: uno más</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>Hide</source>
        <translation>Ocultar</translation>
    </message>
    <message>
        <source>The key %1 appears twice.</source>
        <translation>La clave %1 aparece dos veces.</translation>
    </message>
</context>
<context>
    <name>GatewayForms</name>
    <message>
        <source>Listeners</source>
        <translation>Listeners</translation>
    </message>
    <message>
        <source>A listener opens one port, for one host or for all.</source>
        <translation>Un listener abre un puerto, para un host o para todos.</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protocolo</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Puerto</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>every host</source>
        <translation>cualquier host</translation>
    </message>
    <message>
        <source>its namespace</source>
        <translation>su namespace</translation>
    </message>
    <message>
        <source>everywhere</source>
        <translation>todas partes</translation>
    </message>
    <message>
        <source>selected ones</source>
        <translation>los elegidos</translation>
    </message>
    <message>
        <source>Routes from</source>
        <translation>Rutas de</translation>
    </message>
    <message>
        <source>Only routes of these namespaces may use the listener.</source>
        <translation>Solo las rutas de estos namespaces pueden usar el listener.</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>Clase</translation>
    </message>
    <message>
        <source>The class says which controller serves this Gateway.</source>
        <translation>La clase dice qué controlador sirve este Gateway.</translation>
    </message>
    <message>
        <source>Leads to</source>
        <translation>Lleva a</translation>
    </message>
    <message>
        <source>These routes name the Gateway.</source>
        <translation>Estas rutas nombran el Gateway.</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Ruta</translation>
    </message>
    <message>
        <source>The rule takes a request that fits one of these, or all if there is none.</source>
        <translation>La regla acepta las peticiones que encajan con una de estas, o todas si no hay ninguna.</translation>
    </message>
    <message>
        <source>and below</source>
        <translation>y lo que sigue</translation>
    </message>
    <message>
        <source>exactly</source>
        <translation>exactamente</translation>
    </message>
    <message>
        <source>as a pattern</source>
        <translation>como patrón</translation>
    </message>
    <message>
        <source>Match</source>
        <translation>Coincidencia</translation>
    </message>
    <message>
        <source>A prefix also matches every path below it.</source>
        <translation>Un prefijo coincide también con todas las rutas que hay debajo.</translation>
    </message>
    <message>
        <source>Each Service gets its weight&apos;s share of the requests.</source>
        <translation>Cada Service recibe la parte de las peticiones que le da su peso.</translation>
    </message>
    <message>
        <source>Weight</source>
        <translation>Peso</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Reglas</translation>
    </message>
    <message>
        <source>A rule leads the requests that it matches to its Services.</source>
        <translation>Una regla lleva a sus Services las peticiones que encajan con ella.</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>The route takes the requests for these hosts.</source>
        <translation>La ruta acepta las peticiones para estos hosts.</translation>
    </message>
    <message>
        <source>The route gets its requests from these Gateways.</source>
        <translation>La ruta recibe sus peticiones de estos Gateways.</translation>
    </message>
</context>
<context>
    <name>Glossary</name>
    <message>
        <source>API server</source>
        <translation>API server</translation>
    </message>
    <message>
        <source>The only door to the cluster: everybody reads and writes through it, and it alone talks to etcd. kubectl, the kubelets, the Scheduler and the Controller Manager ask it.</source>
        <translation>La única puerta del clúster: todos leen y escriben a través de él, y solo él habla con etcd. Le preguntan kubectl, los kubelets, el Scheduler y el Controller Manager.</translation>
    </message>
    <message>
        <source>The cluster&apos;s memory: each member has a copy of every object, and a write counts once a majority has it on disk. It talks to the API servers and to its other members.</source>
        <translation>La memoria del clúster: cada miembro tiene una copia de todos los objetos, y una escritura cuenta cuando la mayoría la tiene en disco. Habla con los API server y con sus otros miembros.</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>Scheduler (planificador)</translation>
    </message>
    <message>
        <source>Chooses a node for each new pod, by what the pod asks for and what is still free. It reads from the API server and writes its choice there; it never talks to a worker.</source>
        <translation>Elige un nodo para cada pod nuevo, según lo que pide el pod y lo que queda libre. Lee del API server y escribe allí su elección; nunca habla con un worker.</translation>
    </message>
    <message>
        <source>Controller Manager</source>
        <translation>Controller Manager</translation>
    </message>
    <message>
        <source>Compares what is wanted with what is there and makes up the difference: it creates and deletes pods, and notices silent nodes. It talks to the API server only.</source>
        <translation>Compara lo que se quiere con lo que hay y corrige la diferencia: crea y borra pods, y nota los nodos que callan. Solo habla con el API server.</translation>
    </message>
    <message>
        <source>Runs the pods of its node and reports how they are. It hears from the API server which pods are for its node, and renews its Lease there every 10 s.</source>
        <translation>Ejecuta los pods de su nodo e informa de cómo están. El API server le indica qué pods son para su nodo, y renueva allí su Lease cada 10 s.</translation>
    </message>
    <message>
        <source>Gives the API servers one address and sends each connection to one that is ready. kubectl and the kubelets of workers go through it.</source>
        <translation>Da a los API server una sola dirección y envía cada conexión a uno que esté listo. Por él pasan kubectl y los kubelets de los workers.</translation>
    </message>
    <message>
        <source>You, at a terminal. What you ask for goes through the load balancer to an API server.</source>
        <translation>Tú, ante un terminal. Lo que pides llega a un API server a través del balanceador.</translation>
    </message>
    <message>
        <source>A machine that runs an API server, a Scheduler and a Controller Manager, and usually a member of etcd. It decides; your pods run on workers.</source>
        <translation>Una máquina con un API server, un Scheduler y un Controller Manager, y normalmente un miembro de etcd. Ella decide; tus pods se ejecutan en los workers.</translation>
    </message>
    <message>
        <source>etcd machine</source>
        <translation>máquina de etcd</translation>
    </message>
    <message>
        <source>A machine that holds a copy of etcd and nothing else. The API servers ask it over the network.</source>
        <translation>Una máquina que guarda una copia de etcd y nada más. Los API server le preguntan por la red.</translation>
    </message>
    <message>
        <source>A machine that runs your pods. Its kubelet hears from the API server what to run.</source>
        <translation>Una máquina que ejecuta tus pods. El API server indica a su kubelet qué ejecutar.</translation>
    </message>
    <message>
        <source>One or more containers that share an address and run on one node. It never moves: when it is lost, only an owner such as a Deployment makes another one.</source>
        <translation>Uno o más contenedores que comparten dirección y se ejecutan en un nodo. Nunca se muda: si se pierde, solo un dueño, como un Deployment, crea otro.</translation>
    </message>
    <message>
        <source>Keeps a number of equal pods running, and replaces them step by step when their template changes. The Controller Manager does it, through a ReplicaSet.</source>
        <translation>Mantiene en marcha un número de pods iguales, y los reemplaza poco a poco cuando cambia su plantilla. Lo hace el Controller Manager, mediante un ReplicaSet.</translation>
    </message>
    <message>
        <source>Keeps pods that are not equal, such as those of a database: each has a number, and keeps its name and its disk when it is replaced. They start one after the other.</source>
        <translation>Mantiene pods que no son iguales, como los de una base de datos: cada uno tiene un número, y conserva su nombre y su disco cuando se reemplaza. Arrancan uno tras otro.</translation>
    </message>
    <message>
        <source>Keeps one pod on every node, such as a collector of logs. A new node gets its pod at once.</source>
        <translation>Mantiene un pod en cada nodo, como un recolector de registros. Un nodo nuevo recibe el suyo enseguida.</translation>
    </message>
    <message>
        <source>Runs pods until enough of them have succeeded. A pod that fails is replaced, but not for ever.</source>
        <translation>Ejecuta pods hasta que bastantes terminan bien. Un pod que falla se reemplaza, pero no para siempre.</translation>
    </message>
    <message>
        <source>Starts a new Job at the times of its schedule.</source>
        <translation>Inicia un Job nuevo en las horas de su horario.</translation>
    </message>
    <message>
        <source>One address for several pods. Each node sends what is meant for it to one of the pods that are ready.</source>
        <translation>Una sola dirección para varios pods. Cada nodo envía lo que va dirigido a ella a uno de los pods que están listos.</translation>
    </message>
    <message>
        <source>Keeps a number of pods of one version running. A Deployment makes one for each version.</source>
        <translation>Mantiene en marcha un número de pods de una versión. Un Deployment crea uno por versión.</translation>
    </message>
    <message>
        <source>What the API knows of a machine: its size, its taints, and whether it is Ready. Its kubelet keeps it up to date.</source>
        <translation>Lo que la API sabe de una máquina: su tamaño, sus taints y si está Ready. Su kubelet lo mantiene al día.</translation>
    </message>
    <message>
        <source>A small record that its holder renews to show that it still works. Each kubelet has one; the Scheduler and the Controller Manager use one each to agree who acts. The key marks who holds it.</source>
        <translation>Un pequeño registro que su titular renueva para mostrar que sigue funcionando. Cada kubelet tiene uno; el Scheduler y el Controller Manager usan uno cada uno para acordar quién actúa. La llave marca al titular.</translation>
    </message>
    <message>
        <source>The member that takes all writes and passes them on to the others. They elect it by a majority; the crown marks it.</source>
        <translation>El miembro que recibe todas las escrituras y las pasa a los demás. Lo eligen por mayoría; lo marca la corona.</translation>
    </message>
    <message>
        <source>More than half of the members of etcd. Without it nothing can be changed, because two halves could decide differently.</source>
        <translation>Más de la mitad de los miembros de etcd. Sin ella no se puede cambiar nada, porque dos mitades podrían decidir cosas distintas.</translation>
    </message>
    <message>
        <source>A mark on a node that keeps pods away unless they tolerate it. The Controller Manager sets one on a node that is silent.</source>
        <translation>Una marca en un nodo que aleja a los pods que no la toleran. El Controller Manager pone una en un nodo que calla.</translation>
    </message>
    <message>
        <source>CPU and memory that a pod is promised. The Scheduler counts these promises, not what is used.</source>
        <translation>La CPU y la memoria que se prometen a un pod. El Scheduler cuenta estas promesas, no lo que se usa.</translation>
    </message>
    <message>
        <source>The way in for web pages. Its rules say by host and path which Service gets a request.</source>
        <translation>La entrada para páginas web. Sus reglas dicen, por host y ruta, qué Service recibe una petición.</translation>
    </message>
    <message>
        <source>A bar shows what its pods request, and its needle what they use.</source>
        <translation>Una barra muestra lo que reservan sus pods, y su aguja lo que usan.</translation>
    </message>
    <message>
        <source>where a pod wants to be</source>
        <translation>afinidad</translation>
    </message>
    <message>
        <source>Rules that draw a pod to certain nodes, or next to certain pods. Anti-affinity keeps pods apart. A rule is either required or only preferred.</source>
        <translation>Reglas que atraen un pod a ciertos nodos, o junto a ciertos pods. La antiafinidad los separa. Una regla puede ser obligatoria o solo preferida.</translation>
    </message>
    <message>
        <source>a note on an object</source>
        <translation>anotación</translation>
    </message>
    <message>
        <source>A key and a value that people or tools write on an object. Unlike a label, it cannot be selected.</source>
        <translation>Una clave y un valor que las personas o las herramientas escriben en un objeto. A diferencia de una etiqueta, no sirve para seleccionar.</translation>
    </message>
    <message>
        <source>a Job has given up</source>
        <translation>un Job se ha rendido</translation>
    </message>
    <message>
        <source>The pods of a Job have failed more often than its backoffLimit allows, so it starts no more of them.</source>
        <translation>Los pods de un Job han fallado más veces de las que permite su backoffLimit, así que no arranca más.</translation>
    </message>
    <message>
        <source>visitors</source>
        <translation>visitantes</translation>
    </message>
    <message>
        <source>People outside the cluster who send requests to a Service or an Ingress. A visitor who has no answer after 5 s gives up.</source>
        <translation>Personas de fuera del clúster que envían peticiones a un Service o a un Ingress. Un visitante que no tiene respuesta a los 5 s se rinde.</translation>
    </message>
    <message>
        <source>machines that work as one</source>
        <translation>clúster: máquinas unidas</translation>
    </message>
    <message>
        <source>A group of machines that Kubernetes runs as one. The control plane decides, and the workers run your pods.</source>
        <translation>Un grupo de máquinas que Kubernetes gestiona como una sola. El control plane decide y los workers ejecutan tus pods.</translation>
    </message>
    <message>
        <source>more nodes when needed</source>
        <translation>autoescalador de nodos</translation>
    </message>
    <message>
        <source>Adds a worker when pods fit nowhere, and removes one that has not been needed for a while.</source>
        <translation>Añade un worker cuando hay pods que no caben en ningún nodo, y quita el que lleva un rato sin hacer falta.</translation>
    </message>
    <message>
        <source>virtual network</source>
        <translation>red virtual</translation>
    </message>
    <message>
        <source>a Service for inside only</source>
        <translation>Service solo interno</translation>
    </message>
    <message>
        <source>The usual type of Service. Its address works only inside the cluster.</source>
        <translation>El tipo habitual de Service. Su dirección solo funciona dentro del clúster.</translation>
    </message>
    <message>
        <source>the network plugin</source>
        <translation>el plugin de red</translation>
    </message>
    <message>
        <source>The plugin that gives each pod an address and joins the pods of all nodes. In this model it is built in.</source>
        <translation>El plugin que da una dirección a cada pod y une los pods de todos los nodos. En este modelo viene incorporado.</translation>
    </message>
    <message>
        <source>settings for pods</source>
        <translation>configuración para pods</translation>
    </message>
    <message>
        <source>Settings that are kept outside the image. A pod reads them as environment variables or as files.</source>
        <translation>Ajustes que se guardan fuera de la imagen. Un pod los lee como variables de entorno o como archivos.</translation>
    </message>
    <message>
        <source>one running program</source>
        <translation>contenedor: un programa</translation>
    </message>
    <message>
        <source>starts the containers</source>
        <translation>arranca los contenedores</translation>
    </message>
    <message>
        <source>The program on each node, such as containerd, that starts and stops containers when the kubelet says so. This model draws it as part of the kubelet.</source>
        <translation>El programa de cada nodo, como containerd, que arranca y para los contenedores cuando lo dice el kubelet. Este modelo lo dibuja como parte del kubelet.</translation>
    </message>
    <message>
        <source>being set up</source>
        <translation>preparándose</translation>
    </message>
    <message>
        <source>The pod has a node. Its kubelet is setting up the network, mounting the volumes or downloading the image.</source>
        <translation>El pod ya tiene nodo. Su kubelet está preparando la red, montando los volúmenes o descargando la imagen.</translation>
    </message>
    <message>
        <source>the machines that decide</source>
        <translation>las máquinas que deciden</translation>
    </message>
    <message>
        <source>A loop that watches one kind of object and acts whenever reality differs from the spec. This is called reconciling.</source>
        <translation>Un bucle que vigila un tipo de objeto y actúa cuando la realidad difiere de la spec. A esto se le llama reconciliar.</translation>
    </message>
    <message>
        <source>close a node to new pods</source>
        <translation>acordonar un nodo</translation>
    </message>
    <message>
        <source>kubectl cordon marks a node so that it gets no new pods. Those on it keep running; uncordon opens it again.</source>
        <translation>kubectl cordon marca un nodo para que no reciba pods nuevos. Los que tiene siguen en marcha; uncordon lo vuelve a abrir.</translation>
    </message>
    <message>
        <source>keeps crashing</source>
        <translation>se cae una y otra vez</translation>
    </message>
    <message>
        <source>A container ends again and again, so the kubelet waits longer before each restart, up to 5 minutes. Its logs usually say why.</source>
        <translation>Un contenedor termina una y otra vez, así que el kubelet espera más antes de cada reinicio, hasta 5 minutos. Sus logs suelen decir por qué.</translation>
    </message>
    <message>
        <source>a setting is missing</source>
        <translation>falta una configuración</translation>
    </message>
    <message>
        <source>The container cannot start, usually because a ConfigMap, a Secret or one of their keys does not exist.</source>
        <translation>El contenedor no puede arrancar, normalmente porque no existe un ConfigMap, un Secret o una de sus claves.</translation>
    </message>
    <message>
        <source>a Job on a timetable</source>
        <translation>un Job con horario</translation>
    </message>
    <message>
        <source>a new kind of object (CRD)</source>
        <translation>un tipo de objeto nuevo (CRD)</translation>
    </message>
    <message>
        <source>Teaches the API server a new kind of object. Such objects do nothing until a controller for them, an operator, runs.</source>
        <translation>Enseña al API server un tipo de objeto nuevo. Esos objetos no hacen nada hasta que se ejecuta un controlador para ellos, un operador.</translation>
    </message>
    <message>
        <source>one pod on every node</source>
        <translation>un pod en cada nodo</translation>
    </message>
    <message>
        <source>keeps equal pods running</source>
        <translation>mantiene pods iguales</translation>
    </message>
    <message>
        <source>names to addresses (CoreDNS)</source>
        <translation>de nombres a direcciones</translation>
    </message>
    <message>
        <source>Turns the name of a Service, such as db or db.shop.svc.cluster.local, into its address. It runs in the cluster as the pods of CoreDNS.</source>
        <translation>Convierte el nombre de un Service, como db o db.shop.svc.cluster.local, en su dirección. Se ejecuta en el clúster como los pods de CoreDNS.</translation>
    </message>
    <message>
        <source>empty a node</source>
        <translation>vaciar un nodo</translation>
    </message>
    <message>
        <source>kubectl drain cordons a node and evicts its pods, so that it can be switched off. Their workloads create new pods elsewhere.</source>
        <translation>kubectl drain acordona un nodo y desaloja sus pods para poder apagarlo. Sus cargas de trabajo crean pods nuevos en otros nodos.</translation>
    </message>
    <message>
        <source>the pods behind a Service</source>
        <translation>los pods tras un Service</translation>
    </message>
    <message>
        <source>The addresses of the pods that a Service selects, kept in EndpointSlices. Only those that are Ready get requests.</source>
        <translation>Las direcciones de los pods que selecciona un Service, guardadas en EndpointSlices. Solo reciben peticiones los que están Ready.</translation>
    </message>
    <message>
        <source>the cluster&apos;s memory</source>
        <translation>la memoria del clúster</translation>
    </message>
    <message>
        <source>a note of what happened</source>
        <translation>evento</translation>
    </message>
    <message>
        <source>A short record of something that happened to an object, such as a failed download. kubectl describe lists them, and they are the first place to look for a cause.</source>
        <translation>Un registro breve de algo que le pasó a un objeto, como una descarga fallida. kubectl describe los muestra, y son el primer sitio donde buscar una causa.</translation>
    </message>
    <message>
        <source>a pod has to leave</source>
        <translation>desalojo</translation>
    </message>
    <message>
        <source>A pod is ended because its node is drained, is short of memory or has been silent too long. It does not move: its workload creates another.</source>
        <translation>Un pod se termina porque su nodo se vacía, anda escaso de memoria o lleva demasiado tiempo callado. No se muda: su carga de trabajo crea otro.</translation>
    </message>
    <message>
        <source>a Service that is only a name</source>
        <translation>Service que es solo un nombre</translation>
    </message>
    <message>
        <source>A type of Service without pods. DNS answers with another name, usually one outside the cluster.</source>
        <translation>Un tipo de Service sin pods. El DNS responde con otro nombre, normalmente de fuera del clúster.</translation>
    </message>
    <message>
        <source>finished with an error</source>
        <translation>terminó con un error</translation>
    </message>
    <message>
        <source>The pod has ended for good, and at least one container ended with an error or was killed.</source>
        <translation>El pod ha terminado para siempre, y al menos un contenedor acabó con un error o fue matado.</translation>
    </message>
    <message>
        <source>a pod was refused</source>
        <translation>se rechazó un pod</translation>
    </message>
    <message>
        <source>A controller asked for a pod, and the API server refused it, often because of a quota. The pod does not exist, so look at the events of its owner.</source>
        <translation>Un controlador pidió un pod y el API server lo rechazó, a menudo por una cuota. El pod no existe, así que mira los eventos de su dueño.</translation>
    </message>
    <message>
        <source>a Service without an address</source>
        <translation>Service sin dirección</translation>
    </message>
    <message>
        <source>A Service with clusterIP: None. DNS answers with the addresses of the pods themselves, which StatefulSets use.</source>
        <translation>Un Service con clusterIP: None. El DNS responde con las direcciones de los propios pods, y eso lo usan los StatefulSets.</translation>
    </message>
    <message>
        <source>a package manager</source>
        <translation>gestor de paquetes</translation>
    </message>
    <message>
        <source>A tool that fills in a package of manifests, called a chart, with your values and installs it.</source>
        <translation>Una herramienta que rellena con tus valores un paquete de manifiestos, llamado chart, y lo instala.</translation>
    </message>
    <message>
        <source>more pods under load (HPA)</source>
        <translation>autoescalador de pods (HPA)</translation>
    </message>
    <message>
        <source>Measures what the pods of a workload use, and changes their number to match. A target in percent needs pods with requests.</source>
        <translation>Mide lo que usan los pods de una carga y ajusta su número. Un objetivo en porcentaje necesita pods con requests.</translation>
    </message>
    <message>
        <source>a packed program</source>
        <translation>imagen: programa empaquetado</translation>
    </message>
    <message>
        <source>A program packed with all the files that it needs. In web:v2, the part after the colon is the tag, which names the version.</source>
        <translation>Un programa empaquetado con todos los archivos que necesita. En web:v2, lo que sigue a los dos puntos es el tag, que nombra la versión.</translation>
    </message>
    <message>
        <source>the image cannot be fetched</source>
        <translation>la imagen no se descarga</translation>
    </message>
    <message>
        <source>The download of the image failed (ErrImagePull), and the kubelet waits before it tries again. Check the image&apos;s name and tag.</source>
        <translation>La descarga de la imagen falló (ErrImagePull) y el kubelet espera antes de reintentarlo. Revisa el nombre y el tag de la imagen.</translation>
    </message>
    <message>
        <source>the way in from outside</source>
        <translation>la entrada desde fuera</translation>
    </message>
    <message>
        <source>prepares the pod</source>
        <translation>prepara el pod</translation>
    </message>
    <message>
        <source>A container that runs to its end before the pod&apos;s main containers start. While it fails, they do not start.</source>
        <translation>Un contenedor que se ejecuta hasta el final antes de que arranquen los principales del pod. Mientras falle, estos no arrancan.</translation>
    </message>
    <message>
        <source>a malformed image name</source>
        <translation>un nombre de imagen mal formado</translation>
    </message>
    <message>
        <source>The name of the image breaks the rules, for example with a capital letter or a space. The kubelet does not try to download it.</source>
        <translation>El nombre de la imagen incumple las reglas, por ejemplo con una mayúscula o un espacio. El kubelet no intenta descargarla.</translation>
    </message>
    <message>
        <source>work that ends</source>
        <translation>trabajo que termina</translation>
    </message>
    <message>
        <source>makes Services work</source>
        <translation>hace funcionar los Services</translation>
    </message>
    <message>
        <source>Runs on every node and writes the rules that turn a Service&apos;s address into the address of one of its pods.</source>
        <translation>Se ejecuta en cada nodo y escribe las reglas que convierten la dirección de un Service en la de uno de sus pods.</translation>
    </message>
    <message>
        <source>how to reach a cluster</source>
        <translation>cómo llegar a un clúster</translation>
    </message>
    <message>
        <source>A file that tells kubectl and other clients where the API server is, and who they are.</source>
        <translation>Un archivo que dice a kubectl y a otros clientes dónde está el API server y quiénes son.</translation>
    </message>
    <message>
        <source>the command line</source>
        <translation>la línea de órdenes</translation>
    </message>
    <message>
        <source>the agent on each node</source>
        <translation>el agente de cada nodo</translation>
    </message>
    <message>
        <source>a tag on an object</source>
        <translation>etiqueta</translation>
    </message>
    <message>
        <source>A key and a value on an object, such as app=web. Services and Deployments find their pods by labels, not by names.</source>
        <translation>Una clave y un valor en un objeto, como app=web. Los Services y los Deployments encuentran sus pods por las etiquetas, no por el nombre.</translation>
    </message>
    <message>
        <source>the member that leads etcd</source>
        <translation>líder de etcd</translation>
    </message>
    <message>
        <source>a sign of life, the right to act</source>
        <translation>latido, derecho a actuar</translation>
    </message>
    <message>
        <source>the most it may use</source>
        <translation>límite de CPU y memoria</translation>
    </message>
    <message>
        <source>The most CPU and memory that a container may use. At its CPU limit it is slowed down; above its memory limit it is killed (OOMKilled).</source>
        <translation>El máximo de CPU y memoria que puede usar un contenedor. En su límite de CPU se le frena; si supera el de memoria, se le mata (OOMKilled).</translation>
    </message>
    <message>
        <source>sizes for each container</source>
        <translation>tamaños por contenedor</translation>
    </message>
    <message>
        <source>Gives the containers of a namespace default requests and limits, and refuses those that are too large or too small.</source>
        <translation>Da requests y límites por defecto a los contenedores de un namespace, y rechaza los que son demasiado grandes o pequeños.</translation>
    </message>
    <message>
        <source>is it still alive?</source>
        <translation>sonda: ¿sigue vivo?</translation>
    </message>
    <message>
        <source>A check that the kubelet repeats. When it fails several times in a row, the kubelet restarts the container.</source>
        <translation>Una comprobación que el kubelet repite. Cuando falla varias veces seguidas, el kubelet reinicia el contenedor.</translation>
    </message>
    <message>
        <source>one address for the API servers</source>
        <translation>balanceador de los API server</translation>
    </message>
    <message>
        <source>a Service with a public address</source>
        <translation>Service con dirección pública</translation>
    </message>
    <message>
        <source>A type of Service that also gets an outside address of its own, usually from a cloud provider.</source>
        <translation>Un tipo de Service que además recibe una dirección externa propia, normalmente de un proveedor de nube.</translation>
    </message>
    <message>
        <source>what a container prints</source>
        <translation>lo que escribe un contenedor</translation>
    </message>
    <message>
        <source>The lines that a container&apos;s program prints. Read them with kubectl logs, or in the Logs tab of a pod.</source>
        <translation>Las líneas que escribe el programa de un contenedor. Léelas con kubectl logs o en la pestaña Logs de un pod.</translation>
    </message>
    <message>
        <source>an object written in YAML</source>
        <translation>manifiesto en YAML</translation>
    </message>
    <message>
        <source>A text file, usually YAML, that describes the objects you want. kubectl apply sends it to the API server.</source>
        <translation>Un archivo de texto, casi siempre YAML, que describe los objetos que quieres. kubectl apply lo envía al API server.</translation>
    </message>
    <message>
        <source>a thousandth of a CPU (m)</source>
        <translation>milésima de CPU (m)</translation>
    </message>
    <message>
        <source>CPU is counted in thousandths: 500m is half a CPU. Memory is counted in Mi and Gi, and 1Gi is 1024Mi.</source>
        <translation>La CPU se cuenta en milésimas: 500m es media CPU. La memoria se cuenta en Mi y Gi, y 1Gi son 1024Mi.</translation>
    </message>
    <message>
        <source>a folder for objects</source>
        <translation>espacio de nombres</translation>
    </message>
    <message>
        <source>A named group of objects, often for one team or application. Names must be unique only inside it. By itself it does not block any traffic.</source>
        <translation>Un grupo de objetos con nombre, a menudo de un equipo o de una aplicación. Los nombres solo deben ser únicos dentro de él. Por sí solo no bloquea ningún tráfico.</translation>
    </message>
    <message>
        <source>a firewall for pods</source>
        <translation>cortafuegos para pods</translation>
    </message>
    <message>
        <source>Says who may talk to the pods that it selects (ingress), or whom they may talk to (egress). In that direction, whatever no policy allows is blocked.</source>
        <translation>Dice quién puede hablar con los pods que selecciona (ingress) o con quién pueden hablar ellos (egress). En ese sentido se bloquea todo lo que ninguna política permita.</translation>
    </message>
    <message>
        <source>a machine of the cluster</source>
        <translation>nodo: una máquina del clúster</translation>
    </message>
    <message>
        <source>a Service on every node&apos;s port</source>
        <translation>Service en un puerto del nodo</translation>
    </message>
    <message>
        <source>A type of Service that also opens one port on every node, so that it can be reached from outside.</source>
        <translation>Un tipo de Service que además abre un puerto en cada nodo, para poder llegar a él desde fuera.</translation>
    </message>
    <message>
        <source>only nodes with this label</source>
        <translation>solo nodos con esta etiqueta</translation>
    </message>
    <message>
        <source>Labels that a node must have to get the pod. If no node has them, the pod stays Pending.</source>
        <translation>Etiquetas que debe tener un nodo para recibir el pod. Si ningún nodo las tiene, el pod sigue Pending.</translation>
    </message>
    <message>
        <source>The node&apos;s kubelet reports a problem, or has been silent for 50 s. Its pods are replaced 300 s later, unless it comes back.</source>
        <translation>El kubelet del nodo avisa de un problema o lleva 50 s callado. Sus pods se reemplazan 300 s después, salvo que vuelva.</translation>
    </message>
    <message>
        <source>out of memory</source>
        <translation>sin memoria</translation>
    </message>
    <message>
        <source>The container was killed because it used more memory than its limit, or than its node had left.</source>
        <translation>Se mató el contenedor porque usó más memoria que su límite, o que la que le quedaba a su nodo.</translation>
    </message>
    <message>
        <source>how long slow answers take</source>
        <translation>cuánto tardan las respuestas lentas</translation>
    </message>
    <message>
        <source>Of 100 requests, 99 are answered within this time. It shows the slow answers that an average hides.</source>
        <translation>De cada 100 peticiones, 99 se responden en este tiempo. Muestra las respuestas lentas que una media oculta.</translation>
    </message>
    <message>
        <source>not started yet</source>
        <translation>pendiente: aún no arrancó</translation>
    </message>
    <message>
        <source>The pod exists, but its containers have not all started. Usually it waits for a node, and Why? says what keeps it from each one.</source>
        <translation>El pod existe, pero sus contenedores aún no han arrancado todos. Lo normal es que espere un nodo, y «¿Por qué?» dice qué le impide ir a cada uno.</translation>
    </message>
    <message>
        <source>a disk (PV)</source>
        <translation>un disco (PV)</translation>
    </message>
    <message>
        <source>A disk that the cluster knows. Its data stays when the pod that used it is gone.</source>
        <translation>Un disco que el clúster conoce. Sus datos se conservan cuando desaparece el pod que lo usaba.</translation>
    </message>
    <message>
        <source>a claim for a disk (PVC)</source>
        <translation>claim de un disco (PVC)</translation>
    </message>
    <message>
        <source>A request for a disk of some size. Kubernetes binds it to a PersistentVolume, and pods mount the claim.</source>
        <translation>Pide un disco de cierto tamaño. Kubernetes lo une a un PersistentVolume, y los pods montan el claim.</translation>
    </message>
    <message>
        <source>containers that run together</source>
        <translation>contenedores que van juntos</translation>
    </message>
    <message>
        <source>how many must stay (PDB)</source>
        <translation>cuántos deben quedar (PDB)</translation>
    </message>
    <message>
        <source>Says how many pods of a workload must stay available during a drain. It cannot protect them from a failure.</source>
        <translation>Dice cuántos pods de una carga deben seguir disponibles durante un drain. No puede protegerlos de una avería.</translation>
    </message>
    <message>
        <source>where requests arrive</source>
        <translation>puertos de Service y de pod</translation>
    </message>
    <message>
        <source>Callers use the Service&apos;s port. The Service passes each request on to the targetPort, where the container listens.</source>
        <translation>Quien llama usa el port del Service. El Service pasa cada petición al targetPort, donde escucha el contenedor.</translation>
    </message>
    <message>
        <source>priority and preemption</source>
        <translation>prioridad y expulsión</translation>
    </message>
    <message>
        <source>Gives pods a priority. When an important pod fits nowhere, the Scheduler may remove less important ones to make room (preemption).</source>
        <translation>Da una prioridad a los pods. Cuando un pod importante no cabe en ningún nodo, el Scheduler puede expulsar a otros menos importantes (preemption).</translation>
    </message>
    <message>
        <source>a rollout is stuck</source>
        <translation>un rollout está atascado</translation>
    </message>
    <message>
        <source>A Deployment has made no progress for progressDeadlineSeconds, which is 600 unless you set it. Kubernetes reports this and keeps trying, but does not roll back.</source>
        <translation>Un Deployment no ha avanzado durante progressDeadlineSeconds, que son 600 si no lo cambias. Kubernetes lo avisa y sigue intentándolo, pero no vuelve atrás.</translation>
    </message>
    <message>
        <source>who is evicted first</source>
        <translation>a quién se desaloja antes</translation>
    </message>
    <message>
        <source>Kubernetes calls a pod Guaranteed, Burstable or BestEffort, by its requests and limits. When a node runs out of memory, pods that use more than they requested go first.</source>
        <translation>Kubernetes llama a un pod Guaranteed, Burstable o BestEffort según sus requests y sus límites. Cuando un nodo se queda sin memoria, salen primero los pods que usan más de lo que pidieron.</translation>
    </message>
    <message>
        <source>majority</source>
        <translation>quórum, mayoría</translation>
    </message>
    <message>
        <source>who may do what</source>
        <translation>quién puede hacer qué</translation>
    </message>
    <message>
        <source>Role-based access control: the API server allows a request only if a role of the sender permits it. Try it with kubectl auth can-i.</source>
        <translation>Control de acceso por roles: el API server solo admite una petición si lo permite un rol de quien la envía. Pruébalo con kubectl auth can-i.</translation>
    </message>
    <message>
        <source>may it get requests?</source>
        <translation>sonda: ¿puede atender?</translation>
    </message>
    <message>
        <source>A check that the kubelet repeats. While it fails, the pod is not Ready and Services send it nothing; it is not restarted.</source>
        <translation>Una comprobación que el kubelet repite. Mientras falla, el pod no está Ready y los Services no le envían nada; no se reinicia.</translation>
    </message>
    <message>
        <source>able to work</source>
        <translation>listo para trabajar</translation>
    </message>
    <message>
        <source>A pod is Ready when all its containers run and pass their readiness probes. A node is Ready while its kubelet reports that all is well.</source>
        <translation>Un pod está Ready cuando todos sus contenedores están en marcha y pasan sus sondas readiness. Un nodo está Ready mientras su kubelet avisa de que todo va bien.</translation>
    </message>
    <message>
        <source>where images are kept</source>
        <translation>registro de imágenes</translation>
    </message>
    <message>
        <source>A server that keeps images. A node downloads (pulls) an image from there before it can start the container.</source>
        <translation>Un servidor que guarda imágenes. Un nodo descarga (pull) de ahí la imagen antes de poder arrancar el contenedor.</translation>
    </message>
    <message>
        <source>one of several equal pods</source>
        <translation>réplica</translation>
    </message>
    <message>
        <source>One of the equal pods of a workload. To scale a workload is to change its number of replicas.</source>
        <translation>Uno de los pods iguales de una carga de trabajo. Escalarla es cambiar su número de réplicas.</translation>
    </message>
    <message>
        <source>the pods of one version</source>
        <translation>los pods de una versión</translation>
    </message>
    <message>
        <source>reserved CPU and memory</source>
        <translation>CPU y memoria reservadas</translation>
    </message>
    <message>
        <source>a namespace&apos;s allowance</source>
        <translation>cuota de un namespace</translation>
    </message>
    <message>
        <source>Sets how many pods, and how much CPU and memory, a whole namespace may have. The API server refuses a pod that would exceed it.</source>
        <translation>Fija cuántos pods, y cuánta CPU y memoria, puede tener todo un namespace. El API server rechaza el pod que la supere.</translation>
    </message>
    <message>
        <source>a numbered version</source>
        <translation>revisión: versión numerada</translation>
    </message>
    <message>
        <source>Each new pod template of a Deployment gets the next number, drawn as v1, v2 and so on. etcd uses the same word for the number of its latest change.</source>
        <translation>Cada plantilla de pod nueva de un Deployment recibe el número siguiente, dibujado como v1, v2, etc. etcd usa la misma palabra para el número de su último cambio.</translation>
    </message>
    <message>
        <source>a list of permissions</source>
        <translation>rol: lista de permisos</translation>
    </message>
    <message>
        <source>Lists what may be done, such as reading pods, in one namespace. A ClusterRole does the same for the whole cluster.</source>
        <translation>Enumera lo que se puede hacer, como leer pods, en un namespace. Un ClusterRole hace lo mismo para todo el clúster.</translation>
    </message>
    <message>
        <source>gives somebody a role</source>
        <translation>asigna un rol</translation>
    </message>
    <message>
        <source>Gives a role to users, groups or ServiceAccounts. Without a binding, a role has no effect.</source>
        <translation>Asigna un rol a usuarios, grupos o ServiceAccounts. Sin un binding, un rol no tiene efecto.</translation>
    </message>
    <message>
        <source>going back a version</source>
        <translation>volver a la versión anterior</translation>
    </message>
    <message>
        <source>kubectl rollout undo brings back the pods of an earlier revision. Kubernetes never does this by itself.</source>
        <translation>kubectl rollout undo recupera los pods de una revisión anterior. Kubernetes nunca lo hace por su cuenta.</translation>
    </message>
    <message>
        <source>rollout, pod by pod</source>
        <translation>actualización progresiva</translation>
    </message>
    <message>
        <source>A Deployment replaces its pods a few at a time, so that some always answer. maxSurge says how many may be extra, and maxUnavailable how many may be missing.</source>
        <translation>Un Deployment reemplaza sus pods poco a poco, para que siempre respondan algunos. maxSurge dice cuántos pueden sobrar y maxUnavailable cuántos pueden faltar.</translation>
    </message>
    <message>
        <source>started</source>
        <translation>en marcha</translation>
    </message>
    <message>
        <source>The pod has a node and at least one container has started. That does not mean that it is Ready.</source>
        <translation>El pod tiene nodo y al menos un contenedor ha arrancado. Eso no significa que esté Ready.</translation>
    </message>
    <message>
        <source>waiting for a node</source>
        <translation>esperan un nodo</translation>
    </message>
    <message>
        <source>passwords and keys</source>
        <translation>secreto: contraseñas y claves</translation>
    </message>
    <message>
        <source>Like a ConfigMap, but for passwords and keys. Its values are only encoded (base64), not encrypted, so limit who may read it.</source>
        <translation>Como un ConfigMap, pero para contraseñas y claves. Sus valores solo están codificados (base64), no cifrados, así que limita quién puede leerlo.</translation>
    </message>
    <message>
        <source>picks objects by label</source>
        <translation>elige objetos por etiqueta</translation>
    </message>
    <message>
        <source>A list of labels that an object must have to be picked. A Service whose selector matches no pod has nowhere to send requests.</source>
        <translation>Una lista de etiquetas que un objeto debe tener para ser elegido. Un Service cuyo selector no encaja con ningún pod no tiene adónde enviar las peticiones.</translation>
    </message>
    <message>
        <source>one address for many pods</source>
        <translation>servicio: una dirección fija</translation>
    </message>
    <message>
        <source>a pod&apos;s identity</source>
        <translation>la identidad de un pod</translation>
    </message>
    <message>
        <source>The name under which a pod talks to the API server. Every namespace has one that is called default.</source>
        <translation>El nombre con el que un pod habla con el API server. Cada namespace tiene una que se llama default.</translation>
    </message>
    <message>
        <source>a helper container</source>
        <translation>contenedor auxiliar</translation>
    </message>
    <message>
        <source>A container that runs beside the main one for the pod&apos;s whole life, for example to pass on its logs. It is written as an init container with restartPolicy: Always.</source>
        <translation>Un contenedor que acompaña al principal durante toda la vida del pod, por ejemplo para reenviar sus logs. Se escribe como un contenedor init con restartPolicy: Always.</translation>
    </message>
    <message>
        <source>a backup of etcd</source>
        <translation>copia de seguridad de etcd</translation>
    </message>
    <message>
        <source>what is wanted, and what is</source>
        <translation>lo deseado y lo real</translation>
    </message>
    <message>
        <source>You write what you want into an object&apos;s spec. Kubernetes writes what is really there into its status, and works to make the two match.</source>
        <translation>Tú escribes lo que quieres en la spec de un objeto. Kubernetes escribe lo que hay de verdad en su status y trabaja para que coincidan.</translation>
    </message>
    <message>
        <source>has it started yet?</source>
        <translation>sonda: ¿ya arrancó?</translation>
    </message>
    <message>
        <source>A check for programs that start slowly. The other two probes wait until it has passed.</source>
        <translation>Una comprobación para programas que tardan en arrancar. Las otras dos sondas esperan a que la pase.</translation>
    </message>
    <message>
        <source>pods with a name and a disk</source>
        <translation>pods con nombre y disco</translation>
    </message>
    <message>
        <source>a kind of disk</source>
        <translation>un tipo de disco</translation>
    </message>
    <message>
        <source>Says what kind of disk is created when a claim asks for one, so that nobody has to make it by hand.</source>
        <translation>Dice qué tipo de disco se crea cuando un claim (PVC) pide uno, para que nadie tenga que crearlo a mano.</translation>
    </message>
    <message>
        <source>finished well (Completed)</source>
        <translation>terminó bien (Completed)</translation>
    </message>
    <message>
        <source>All containers of the pod have ended without an error, and will not start again. The pods of a Job end this way.</source>
        <translation>Todos los contenedores del pod han terminado sin error y no volverán a arrancar. Así acaban los pods de un Job.</translation>
    </message>
    <message>
        <source>a mark that keeps pods away</source>
        <translation>marca que aleja a los pods</translation>
    </message>
    <message>
        <source>being deleted</source>
        <translation>borrándose</translation>
    </message>
    <message>
        <source>The pod has been told to stop (SIGTERM). After its grace period, usually 30 s, it is killed.</source>
        <translation>Se ha pedido al pod que pare (SIGTERM). Pasado su periodo de gracia, normalmente 30 s, se le mata.</translation>
    </message>
    <message>
        <source>lets a pod ignore a taint</source>
        <translation>tolerancia a un taint</translation>
    </message>
    <message>
        <source>Allows a pod onto nodes with a certain taint. It does not draw the pod to these nodes.</source>
        <translation>Permite que un pod vaya a nodos con cierto taint. No lo atrae hacia esos nodos.</translation>
    </message>
    <message>
        <source>pods spread evenly</source>
        <translation>reparto uniforme de pods</translation>
    </message>
    <message>
        <source>A rule that spreads the pods of a workload evenly over nodes or zones, so that one failure cannot hit them all.</source>
        <translation>Una regla que reparte por igual los pods de una carga entre nodos o zonas, para que un solo fallo no los alcance a todos.</translation>
    </message>
    <message>
        <source>files that a pod mounts</source>
        <translation>volumen</translation>
    </message>
    <message>
        <source>A folder that a pod&apos;s containers can mount. It may be empty scratch space (emptyDir), a ConfigMap, a Secret or a disk that outlives the pod.</source>
        <translation>Una carpeta que pueden montar los contenedores de un pod. Puede ser un espacio temporal (emptyDir), un ConfigMap, un Secret o un disco que sobrevive al pod.</translation>
    </message>
    <message>
        <source>being told of changes</source>
        <translation>aviso de cambios</translation>
    </message>
    <message>
        <source>A request that stays open, so that the API server can report each change at once. The kubelets, the Scheduler and the controllers all learn of their work this way.</source>
        <translation>Una petición que queda abierta para que el API server avise de cada cambio al momento. Así se enteran de su trabajo los kubelets, el Scheduler y los controladores.</translation>
    </message>
    <message>
        <source>a machine for your pods</source>
        <translation>máquina para tus pods</translation>
    </message>
    <message>
        <source>whatever runs pods</source>
        <translation>carga de trabajo</translation>
    </message>
    <message>
        <source>An object that creates pods and looks after them: a Deployment, StatefulSet, DaemonSet, Job or CronJob.</source>
        <translation>Un objeto que crea pods y cuida de ellos: un Deployment, StatefulSet, DaemonSet, Job o CronJob.</translation>
    </message>
    <message>
        <source>machines that fail together</source>
        <translation>zona</translation>
    </message>
    <message>
        <source>A group of machines that share power and network, such as one data centre. A label on each node names its zone.</source>
        <translation>Un grupo de máquinas que comparten corriente y red, como un centro de datos. Una etiqueta de cada nodo dice su zona.</translation>
    </message>
    <message>
        <source>A program that runs apart from all others, with the files of its image. This model runs the commands of well-known images in a small shell of its own, and assumes that others work. Nothing runs on your computer.</source>
        <translation>Un programa que se ejecuta aislado de los demás, con los archivos de su imagen. Este modelo ejecuta los comandos de las imágenes conocidas en un pequeño shell propio, y supone que las demás funcionan. Nada se ejecuta en tu equipo.</translation>
    </message>
    <message>
        <source>how a program ended</source>
        <translation>cómo terminó un programa</translation>
    </message>
    <message>
        <source>A program ends with a number. 0 means success, 127 that a command was not found, and 137 that it was killed.</source>
        <translation>Un programa termina con un número. 0 significa éxito; 127, que no se encontró un comando; y 137, que lo mataron.</translation>
    </message>
    <message>
        <source>a command line in a container</source>
        <translation>una línea de comandos en un contenedor</translation>
    </message>
    <message>
        <source>A program that runs the commands that you type, such as sh or bash. Open one from a pod&apos;s menu, or with kubectl exec -it.</source>
        <translation>Un programa que ejecuta los comandos que escribes, como sh o bash. Abre uno desde el menú de un pod o con kubectl exec -it.</translation>
    </message>
    <message>
        <source>the command cannot be started</source>
        <translation>el comando no puede arrancar</translation>
    </message>
    <message>
        <source>The container&apos;s command could not even begin, usually because its image has no such program. The kubelet calls this RunContainerError.</source>
        <translation>El comando del contenedor ni siquiera pudo empezar, normalmente porque su imagen no tiene ese programa. El kubelet lo llama RunContainerError.</translation>
    </message>
    <message>
        <source>the newer way in from outside</source>
        <translation>la nueva entrada desde fuera</translation>
    </message>
    <message>
        <source>It opens ports for visitors, and leaves the rules to its HTTPRoutes. It belongs to the Gateway API, which takes the place of Ingress.</source>
        <translation>Abre puertos a los visitantes y deja las reglas a sus HTTPRoutes. Pertenece a la Gateway API, que sustituye a Ingress.</translation>
    </message>
    <message>
        <source>the rules behind a Gateway</source>
        <translation>las reglas tras un Gateway</translation>
    </message>
    <message>
        <source>It says by host, path and header which Services get a request. Weights share the requests among them, as a canary needs it.</source>
        <translation>Dice por host, ruta y cabecera qué Services reciben una petición. Los pesos reparten las peticiones entre ellos, como necesita un canario.</translation>
    </message>
    <message>
        <source>Every message between two machines crosses this network. Machines have addresses of their own; pods have others, in a network that lies over it.</source>
        <translation>Todo mensaje entre dos máquinas va por esta red. Las máquinas tienen sus direcciones; los pods tienen otras, en una red que va por encima.</translation>
    </message>
    <message>
        <source>a loop that fixes differences</source>
        <translation>controlador</translation>
    </message>
    <message>
        <source>a node with a problem</source>
        <translation>un nodo con problemas</translation>
    </message>
    <message>
        <source>Pods wait here until the Scheduler has chosen a node for them and its kubelet has heard of it.</source>
        <translation>Los pods esperan aquí hasta que el Scheduler les ha elegido un nodo y su kubelet se ha enterado.</translation>
    </message>
    <message>
        <source>A copy of etcd&apos;s store: every object of the cluster at one moment. “Take a snapshot” makes one, and “Restore…” brings the cluster back to it.</source>
        <translation>Una copia del almacén de etcd: todos los objetos del clúster en un momento. «Tomar un snapshot» hace una, y «Restaurar…» devuelve el clúster a ese estado.</translation>
    </message>
</context>
<context>
    <name>Goal</name>
    <message>
        <source>a pod is Ready</source>
        <translation>un pod esté Ready</translation>
    </message>
    <message>
        <source>a leader is elected</source>
        <translation>se elija un líder</translation>
    </message>
    <message>
        <source>a node is NotReady</source>
        <translation>un nodo esté NotReady</translation>
    </message>
    <message>
        <source>a rollout is done</source>
        <translation>acabe un rollout</translation>
    </message>
    <message>
        <source>%1 changes</source>
        <translation>cambie %1</translation>
    </message>
    <message>
        <source>For the next hour, no pod becomes Ready.</source>
        <translation>Durante la próxima hora, ningún pod llega a Ready.</translation>
    </message>
    <message>
        <source>For the next hour, no leader is elected.</source>
        <translation>Durante la próxima hora, no se elige ningún líder.</translation>
    </message>
    <message>
        <source>For the next hour, no node becomes NotReady.</source>
        <translation>Durante la próxima hora, ningún nodo pasa a NotReady.</translation>
    </message>
    <message>
        <source>For the next hour, no rollout ends.</source>
        <translation>Durante la próxima hora, no termina ningún rollout.</translation>
    </message>
    <message>
        <source>For the next hour, nothing changes about %1.</source>
        <translation>Durante la próxima hora, no cambia nada de %1.</translation>
    </message>
    <message>
        <source>the clock shows %1</source>
        <translation>el reloj marque %1</translation>
    </message>
    <message>
        <source>For the next hour, this does not come true: %1.</source>
        <translation>Durante la próxima hora, esto no se cumple: %1.</translation>
    </message>
    <message>
        <source>This is true already: %1.</source>
        <translation>Esto ya se cumple: %1.</translation>
    </message>
</context>
<context>
    <name>Import</name>
    <message>
        <source>no node was found</source>
        <translation>no se encontró ningún nodo</translation>
    </message>
    <message>
        <source>kubectl is not installed: install it (kubernetes.io/docs/tasks/tools), or open a dump that was made elsewhere</source>
        <translation>kubectl no está instalado: instálalo (kubernetes.io/docs/tasks/tools) o abre un volcado hecho en otro equipo</translation>
    </message>
    <message>
        <source>The cluster does not have these kinds: {list}.</source>
        <translation>El clúster no tiene estos tipos: {list}.</translation>
    </message>
    <message>
        <source>etcd has {count} {count|machine|machines} outside the cluster, assumed to lie in no zone.</source>
        <translation>etcd tiene {count} {count|máquina|máquinas} fuera del clúster, y se supone que en ninguna zona.</translation>
    </message>
    <message>
        <source>kubectl could not list these kinds, so they are missing: {list}.</source>
        <translation>kubectl no pudo listar estos tipos, así que faltan: {list}.</translation>
    </message>
    <message>
        <source>kubectl failed in part, so objects may be missing.</source>
        <translation>kubectl falló en parte, así que pueden faltar objetos.</translation>
    </message>
    <message>
        <source>the import was cancelled</source>
        <translation>se canceló la importación</translation>
    </message>
    <message>
        <source>no node was found in it, and a cluster needs one: add nodes to what kubectl gets</source>
        <translation>no contiene ningún nodo, y un clúster necesita uno: añade nodes a lo que pide kubectl</translation>
    </message>
    <message>
        <source>The control plane is a guess: one managed machine that is no node, takes no pods and lies in no zone.</source>
        <translation>El control plane es una suposición: una máquina gestionada que no es un nodo, no recibe pods y no está en ninguna zona.</translation>
    </message>
    <message>
        <source>Containers with the images of the dump are assumed to run, and to be ready as soon as their probes allow. Their commands are not read, and their use is made up.</source>
        <translation>Se supone que los contenedores con las imágenes del volcado funcionan y están listos en cuanto lo permiten sus sondas. Sus comandos no se leen y su consumo es inventado.</translation>
    </message>
    <message>
        <source>{count} {count|node does not answer, and is|nodes do not answer, and are} assumed to have no power.</source>
        <translation>{count} {count|nodo no responde, y se supone que no tiene|nodos no responden, y se supone que no tienen} corriente.</translation>
    </message>
    <message>
        <source>Pods name {count} {count|node|nodes} that the dump lacks. Such a node is made with room for its own pods.</source>
        <translation>Los pods nombran {count} {count|nodo que falta|nodos que faltan} en el volcado. Un nodo así se crea con sitio para sus propios pods.</translation>
    </message>
    <message>
        <source>The size of {count} {count|node|nodes} is not in the dump: 4 cores, 16 GiB and 110 pods stand in for what is missing.</source>
        <translation>El tamaño de {count} {count|nodo|nodos} no está en el volcado: 4 núcleos, 16 GiB y 110 pods suplen lo que falta.</translation>
    </message>
    <message>
        <source>{count} running {count|pod is|pods are} assumed not to end, although the restart policy is Never or OnFailure.</source>
        <translation>Se supone que {count} {count|pod en marcha no termina|pods en marcha no terminan}, aunque la política de reinicio es Never u OnFailure.</translation>
    </message>
    <message>
        <source>etcd is assumed to run on {count|the control-plane node|the control-plane nodes}.</source>
        <translation>Se supone que etcd se ejecuta en {count|el nodo|los nodos} del control plane.</translation>
    </message>
    <message>
        <source>The old zone label of {count} {count|node|nodes} counts as topology.kubernetes.io/zone.</source>
        <translation>La etiqueta de zona antigua de {count} {count|nodo|nodos} cuenta como topology.kubernetes.io/zone.</translation>
    </message>
    <message>
        <source>The IPv4 address of {count} {count|node or pod|nodes or pods} is made up.</source>
        <translation>La dirección IPv4 de {count} {count|nodo o pod|nodos o pods} es inventada.</translation>
    </message>
    <message>
        <source>New pods on {count} {count|node|nodes} get their addresses from a range that is made up.</source>
        <translation>Los pods nuevos de {count} {count|nodo|nodos} reciben sus direcciones de un rango inventado.</translation>
    </message>
    <message>
        <source>The default scheduler stands in for these: {names}.</source>
        <translation>El planificador predeterminado sustituye a estos: {names}.</translation>
    </message>
    <message>
        <source>{count} {count|object|objects} could not be read: {names}.</source>
        <translation>No se {count|pudo|pudieron} leer {count} {count|objeto|objetos}: {names}.</translation>
    </message>
    <message>
        <source>The model&apos;s API cannot hold these objects: {names}.</source>
        <translation>La API del modelo no puede guardar estos objetos: {names}.</translation>
    </message>
    <message>
        <source>The dump has no PodDisruptionBudget, so none holds up a drain.</source>
        <translation>El volcado no tiene ningún PodDisruptionBudget, así que ninguno detiene un vaciado.</translation>
    </message>
    <message>
        <source>No operator runs for {count} {count|group|groups} of custom resources: {names}.</source>
        <translation>No se ejecuta ningún operador para {count} {count|grupo|grupos} de recursos personalizados: {names}.</translation>
    </message>
    <message>
        <source>{count} {count|webhook is|webhooks are} not called. A webhook that cannot be reached may delay requests, and refuses them if it fails closed: {names}.</source>
        <translation>No se llama a {count} {count|webhook|webhooks}. Un webhook inaccesible puede retrasar las peticiones, y las rechaza si su failurePolicy es Fail: {names}.</translation>
    </message>
    <message>
        <source>New pods of these workloads get what admission gave to their pods in the dump: {names}.</source>
        <translation>Los pods nuevos de estas cargas de trabajo reciben lo que la admisión dio a sus pods del volcado: {names}.</translation>
    </message>
    <message>
        <source>The pods of {names} do not show clearly what a new one gets at admission.</source>
        <translation>Los pods de {names} no muestran con claridad qué recibe uno nuevo en la admisión.</translation>
    </message>
    <message>
        <source>A webhook may change new pods of {names}, and no pod shows how.</source>
        <translation>Un webhook puede cambiar los pods nuevos de {names}, y ningún pod muestra cómo.</translation>
    </message>
    <message>
        <source>These webhooks may be down and refuse new pods: {names}.</source>
        <translation>Estos webhooks pueden estar caídos y rechazar pods nuevos: {names}.</translation>
    </message>
    <message>
        <source>These admission checks do not run, and may refuse new pods: {names}.</source>
        <translation>Estas comprobaciones de admisión no se ejecutan, y pueden rechazar pods nuevos: {names}.</translation>
    </message>
    <message>
        <source>The controller that opens the readiness gates of {names} does not run.</source>
        <translation>No se ejecuta el controlador que abre las readiness gates de {names}.</translation>
    </message>
    <message>
        <source>The operator that would replace the pods of {names} does not run.</source>
        <translation>No se ejecuta el operador que reemplazaría los pods de {names}.</translation>
    </message>
    <message>
        <source>An autoscaler may change the number of pods of {names}.</source>
        <translation>Un autoescalador puede cambiar el número de pods de {names}.</translation>
    </message>
    <message>
        <source>{count} {count|autoscaler keeps its|autoscalers keep their} number of pods, because a dump has no metrics: {names}.</source>
        <translation>{count} {count|autoescalador mantiene|autoescaladores mantienen} su número de pods, porque un volcado no tiene métricas: {names}.</translation>
    </message>
    <message>
        <source>These autoscalers add and remove no node: {names}.</source>
        <translation>Estos autoescaladores no añaden ni quitan ningún nodo: {names}.</translation>
    </message>
    <message>
        <source>These admission policies judge no request: {names}.</source>
        <translation>Estas políticas de admisión no juzgan ninguna petición: {names}.</translation>
    </message>
    <message>
        <source>Nobody opens the readiness gates of these workloads, so their new pods do not become ready: {names}.</source>
        <translation>Nadie abre las readiness gates de estas cargas de trabajo, así que sus pods nuevos no llegan a estar listos: {names}.</translation>
    </message>
    <message>
        <source>Nobody replaces {count} {count|pod|pods}, because the model does not run {count|its|their} controller: {names}.</source>
        <translation>Nadie reemplaza {count} {count|pod|pods}, porque el modelo no ejecuta su controlador: {names}.</translation>
    </message>
    <message>
        <source>The dump lacks these controllers, so they are rebuilt from what they own, with the usual settings: {names}.</source>
        <translation>En el volcado faltan estos controladores, así que se reconstruyen a partir de lo que poseen, con los ajustes habituales: {names}.</translation>
    </message>
    <message>
        <source>The dump has no IPv4 address for {count} {count|Service|Services}, so the model has chosen one: {names}.</source>
        <translation>El volcado no tiene dirección IPv4 para {count} {count|Service|Services}, así que el modelo ha elegido una: {names}.</translation>
    </message>
    <message>
        <source>The dump has no DNS Service with pods, so names are always found.</source>
        <translation>El volcado no tiene un Service de DNS con pods, así que los nombres siempre se resuelven.</translation>
    </message>
    <message>
        <source>If a quota refuses their missing pods, these workloads are assumed to try again only every 1,000 s: {names}.</source>
        <translation>Si una cuota rechaza los pods que les faltan, se supone que estas cargas de trabajo solo lo reintentan cada 1000 s: {names}.</translation>
    </message>
    <message>
        <source>{count} {count|workload wants|workloads want} more pods than the dump has, and the model tries to start them: {names}.</source>
        <translation>{count} {count|carga de trabajo quiere|cargas de trabajo quieren} más pods de los que hay en el volcado, y el modelo intenta arrancarlos: {names}.</translation>
    </message>
    <message>
        <source>The model&apos;s clock begins at midnight, and CronJobs are due by that clock.</source>
        <translation>El reloj del modelo empieza a medianoche, y los CronJobs se rigen por ese reloj.</translation>
    </message>
    <message>
        <source>The dump lacks these objects, which pods need, so empty ones stand in for them: {names}.</source>
        <translation>En el volcado faltan estos objetos que los pods necesitan, así que los sustituyen otros vacíos: {names}.</translation>
    </message>
    <message>
        <source>The dump lacks the volume of {count} {count|claim|claims}, so every node is assumed to reach it: {names}.</source>
        <translation>En el volcado falta el volumen de {count} {count|claim|claims}, así que se supone que todos los nodos lo alcanzan: {names}.</translation>
    </message>
    <message>
        <source>The dump lacks the volume of {count} {count|claim|claims}. By its driver it is assumed to lie in the zone or on the node of its pod: {names}.</source>
        <translation>En el volcado falta el volumen de {count} {count|claim|claims}. Por su controlador se supone que está en la zona o en el nodo de su pod: {names}.</translation>
    </message>
    <message>
        <source>The model stands in for these storage drivers: {names}.</source>
        <translation>El modelo sustituye a estos controladores de almacenamiento: {names}.</translation>
    </message>
    <message>
        <source>These provisioners make no volume in the model: {names}.</source>
        <translation>Estos aprovisionadores no crean ningún volumen en el modelo: {names}.</translation>
    </message>
    <message>
        <source>{kinds} &quot;{name}&quot; already exists, at {place}</source>
        <translation>{kinds} &quot;{name}&quot; ya existe, en {place}</translation>
    </message>
    <message>
        <source>The dump is damaged or breaks off here, so objects may be missing: {list}.</source>
        <translation>El volcado está dañado o se corta aquí, así que pueden faltar objetos: {list}.</translation>
    </message>
    <message>
        <source>The values of {count} {count|Secret|Secrets} were dropped.</source>
        <translation>Se descartaron los valores de {count} {count|Secret|Secrets}.</translation>
    </message>
    <message>
        <source>The dump hides the addresses of {count} {count|object|objects}.</source>
        <translation>El volcado oculta las direcciones de {count} {count|objeto|objetos}.</translation>
    </message>
    <message>
        <source>Namespaces are missing from the dump: {names}.</source>
        <translation>Faltan namespaces en el volcado: {names}.</translation>
    </message>
    <message>
        <source>The dump lacks pods that the status of these objects counts: {names}.</source>
        <translation>Al volcado le faltan pods que cuenta el estado de estos objetos: {names}.</translation>
    </message>
    <message>
        <source>The dump lacks {count} {count|object|objects} that others refer to: {names}.</source>
        <translation>Al volcado le {count|falta|faltan} {count} {count|objeto|objetos} que otros mencionan: {names}.</translation>
    </message>
    <message>
        <source>The dump has no pods, so they may be missing: get them with --all-namespaces.</source>
        <translation>El volcado no tiene pods, así que pueden faltar: se obtienen con --all-namespaces.</translation>
    </message>
    <message>
        <source>The dump covers only {count} {count|namespace|namespaces}: make it again with --all-namespaces.</source>
        <translation>El volcado solo abarca {count} {count|namespace|namespaces}: hay que repetirlo con --all-namespaces.</translation>
    </message>
    <message>
        <source>A must-gather collects the platform&apos;s namespaces, so those of applications are missing.</source>
        <translation>Un must-gather recoge los namespaces de la plataforma, así que faltan los de las aplicaciones.</translation>
    </message>
    <message>
        <source>Nodes with an invalid name in the dump were renamed: {names}.</source>
        <translation>Se renombraron los nodos con un nombre no válido en el volcado: {names}.</translation>
    </message>
    <message>
        <source>The dump reports that these could not be read: {list}.</source>
        <translation>El volcado indica que no se pudo leer lo siguiente: {list}.</translation>
    </message>
    <message>
        <source>These lists have a continue token, so their later pages are missing: {list}.</source>
        <translation>Estas listas tienen un token continue, así que faltan sus páginas siguientes: {list}.</translation>
    </message>
    <message>
        <source>Several objects share each of these names, so all but one are missing: {list}.</source>
        <translation>Varios objetos comparten cada uno de estos nombres, así que faltan todos menos uno: {list}.</translation>
    </message>
    <message>
        <source>Logs, hidden files, links to folders and other files were not read: {list}.</source>
        <translation>No se leyeron logs, archivos ocultos, enlaces a carpetas ni otros archivos: {list}.</translation>
    </message>
    <message>
        <source>Of {count} snapshots of etcd, only the one with the highest revision was read: {name}.</source>
        <translation>De {count} instantáneas de etcd, solo se leyó la de la revisión más alta: {name}.</translation>
    </message>
    <message>
        <source>Objects of these kinds cannot be read from the snapshot, and are missing: {list}.</source>
        <translation>Faltan objetos de estos tipos, que no se pueden leer de la instantánea: {list}.</translation>
    </message>
    <message>
        <source>kubectl cluster-info dump never lists disruption budgets, quotas, webhooks, volumes, StatefulSets or Jobs.</source>
        <translation>kubectl cluster-info dump nunca incluye PodDisruptionBudgets, cuotas, webhooks, volúmenes, StatefulSets ni Jobs.</translation>
    </message>
    <message>
        <source>These files hold no objects: {list}.</source>
        <translation>Estos archivos no contienen objetos: {list}.</translation>
    </message>
    <message>
        <source>this is damaged or cut off</source>
        <translation>esto está dañado o cortado</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>el archivo está vacío</translation>
    </message>
    <message>
        <source>kubectl printed this for people to read: use kubectl get with -o json</source>
        <translation>kubectl imprimió esto para que lo lean personas: usa kubectl get con -o json</translation>
    </message>
    <message>
        <source>this is not what kubectl get prints with -o json or -o yaml</source>
        <translation>esto no es lo que imprime kubectl get con -o json o -o yaml</translation>
    </message>
    <message>
        <source>one value is larger than 64 MiB</source>
        <translation>un valor ocupa más de 64 MiB</translation>
    </message>
    <message>
        <source>this kind of compression is not read; unpack this file first</source>
        <translation>este tipo de compresión no se lee; descomprime antes este archivo</translation>
    </message>
    <message>
        <source>this archive is encrypted; unpack it with its password first</source>
        <translation>este archivo está cifrado; descomprímelo antes con su contraseña</translation>
    </message>
    <message>
        <source>the archive unpacks to more than 8 GiB</source>
        <translation>el archivo descomprimido ocupa más de 8 GiB</translation>
    </message>
    <message>
        <source>{count} {count|object is|objects are} encrypted in etcd, and cannot be read.</source>
        <translation>{count} {count|objeto está cifrado|objetos están cifrados} en etcd y no se {count|puede|pueden} leer.</translation>
    </message>
    <message>
        <source>{count} {count|object|objects} in etcd {count|has|have} a binary form that Maqueta does not know.</source>
        <translation>{count} {count|objeto|objetos} de etcd {count|tiene|tienen} un formato binario que Maqueta no conoce.</translation>
    </message>
    <message>
        <source>The dump breaks off inside a log. The namespaces after it are missing.</source>
        <translation>El volcado se corta dentro de un registro. Faltan los namespaces que vienen después.</translation>
    </message>
    <message>
        <source>the dump is larger than 1 GiB when it is unpacked</source>
        <translation>el volcado descomprimido ocupa más de 1 GiB</translation>
    </message>
    <message>
        <source>{count} {count|pod is failing and stays|pods are failing and stay} so. Replacements fail, too, where all pods of a template do.</source>
        <translation>{count} {count|pod falla y sigue|pods fallan y siguen} así. Los reemplazos también fallan cuando fallan todos los pods de una plantilla.</translation>
    </message>
    <message>
        <source>{count} {count|object appears|objects appear} twice in the dump and {count|differs|differ}. The newer copy counts.</source>
        <translation>{count} {count|objeto aparece|objetos aparecen} dos veces en el volcado, con diferencias. Vale la copia más reciente.</translation>
    </message>
    <message>
        <source>These objects only record the past, and were left out: {list}.</source>
        <translation>Estos objetos solo hablan del pasado y se omitieron: {list}.</translation>
    </message>
    <message>
        <source>The node selector of the namespace {names} is not applied to new pods.</source>
        <translation>El selector de nodos del namespace {names} no se aplica a los pods nuevos.</translation>
    </message>
    <message>
        <source>These links lead out of the archive, so objects may be missing: {list}.</source>
        <translation>Estos enlaces salen del archivo comprimido, así que pueden faltar objetos: {list}.</translation>
    </message>
    <message>
        <source>The cluster has Kubernetes {own}. It is simulated as {version}, the nearest that Maqueta has.</source>
        <translation>El clúster tiene Kubernetes {own}. Se simula como {version}, la versión más cercana que tiene Maqueta.</translation>
    </message>
    <message>
        <source>The cluster is simulated as Kubernetes {version}, as you chose.</source>
        <translation>El clúster se simula como Kubernetes {version}, tal como elegiste.</translation>
    </message>
    <message>
        <source>Maqueta does not know these fields, so they were dropped: {list}.</source>
        <translation>Maqueta no conoce estos campos, así que se descartaron: {list}.</translation>
    </message>
    <message>
        <source>These versions were converted to those that are served today: {list}.</source>
        <translation>Estas versiones se convirtieron a las que se sirven hoy: {list}.</translation>
    </message>
    <message>
        <source>These admission policies do not run, and may change new pods: {names}.</source>
        <translation>Estas políticas de admisión no se ejecutan y pueden cambiar los pods nuevos: {names}.</translation>
    </message>
</context>
<context>
    <name>Inspection</name>
    <message>
        <source>Virtual network</source>
        <translation>Red virtual</translation>
    </message>
    <message>
        <source>Snapshots</source>
        <translation>Snapshots</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>sí</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>removed</source>
        <translation>retirada</translation>
    </message>
    <message>
        <source>Power</source>
        <translation>Corriente</translation>
    </message>
    <message>
        <source>on</source>
        <translation>encendida</translation>
    </message>
    <message>
        <source>off</source>
        <translation>apagada</translation>
    </message>
    <message>
        <source>Cable</source>
        <translation>Cable</translation>
    </message>
    <message>
        <source>plugged in</source>
        <translation>enchufado</translation>
    </message>
    <message>
        <source>pulled</source>
        <translation>fuera</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>The API says</source>
        <translation>La API dice</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Ready</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Motivo</translation>
    </message>
    <message>
        <source>Schedulable</source>
        <translation>Admite pods</translation>
    </message>
    <message>
        <source>Last renewal</source>
        <translation>Última renovación</translation>
    </message>
    <message>
        <source>Pod addresses</source>
        <translation>Direcciones de pods</translation>
    </message>
    <message>
        <source>CPU requested</source>
        <translation>CPU reservada</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>CPU used</source>
        <translation>CPU usada</translation>
    </message>
    <message>
        <source>Memory requested</source>
        <translation>Memoria reservada</translation>
    </message>
    <message>
        <source>Memory used</source>
        <translation>Memoria usada</translation>
    </message>
    <message>
        <source>Zone</source>
        <translation>Zona</translation>
    </message>
    <message>
        <source>on %1</source>
        <translation>en %1</translation>
    </message>
    <message>
        <source>Running</source>
        <translation>En marcha</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>Sano</translation>
    </message>
    <message>
        <source>Raft role</source>
        <translation>Papel en Raft</translation>
    </message>
    <message>
        <source>Term</source>
        <translation>Mandato (term)</translation>
    </message>
    <message>
        <source>Committed up to</source>
        <translation>Confirmado hasta</translation>
    </message>
    <message>
        <source>Log ends at</source>
        <translation>El log acaba en</translation>
    </message>
    <message>
        <source>Revision</source>
        <translation>Revisión</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>Votos</translation>
    </message>
    <message>
        <source>Holds the Lease</source>
        <translation>Tiene el Lease</translation>
    </message>
    <message>
        <source>Phase</source>
        <translation>Fase</translation>
    </message>
    <message>
        <source>unknown to the API, still running</source>
        <translation>desconocido para la API, sigue en marcha</translation>
    </message>
    <message>
        <source>none yet</source>
        <translation>aún ninguno</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Imagen</translation>
    </message>
    <message>
        <source>Created</source>
        <translation>Creado</translation>
    </message>
    <message>
        <source>Wanted</source>
        <translation>Deseados</translation>
    </message>
    <message>
        <source>Up to date</source>
        <translation>Al día</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Disponibles</translation>
    </message>
    <message>
        <source>Snapshot %1</source>
        <translation>Snapshot %1</translation>
    </message>
    <message>
        <source>Taken</source>
        <translation>Tomado</translation>
    </message>
    <message>
        <source>From</source>
        <translation>De</translation>
    </message>
    <message>
        <source>Keys</source>
        <translation>Claves</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Tamaño</translation>
    </message>
    <message>
        <source>Waiting for a node</source>
        <translation>Esperan un nodo</translation>
    </message>
    <message>
        <source>Machine</source>
        <translation>Máquina</translation>
    </message>
    <message>
        <source>none: this is a Node object alone</source>
        <translation>ninguna: solo queda el objeto Node</translation>
    </message>
    <message>
        <source>Loaded from</source>
        <translation>Cargado de</translation>
    </message>
    <message>
        <source>Believes it leads</source>
        <translation>Cree que lidera</translation>
    </message>
    <message>
        <source>yes, but term %1 has another leader</source>
        <translation>sí, pero el mandato %1 tiene otro líder</translation>
    </message>
    <message>
        <source>revision %1, taken at %2</source>
        <translation>revisión %1, hecho en %2</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Máquinas</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Pods</translation>
    </message>
    <message>
        <source>Fault</source>
        <translation>Fallo</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Por qué</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>Horario</translation>
    </message>
    <message>
        <source>Suspended</source>
        <translation>Suspendido</translation>
    </message>
    <message>
        <source>Jobs that run</source>
        <translation>Jobs en marcha</translation>
    </message>
    <message>
        <source>Last run</source>
        <translation>Última vez</translation>
    </message>
    <message>
        <source>Next run</source>
        <translation>Próxima vez</translation>
    </message>
    <message>
        <source>Completions wanted</source>
        <translation>Terminaciones pedidas</translation>
    </message>
    <message>
        <source>Succeeded</source>
        <translation>Con éxito</translation>
    </message>
    <message>
        <source>Failed pods</source>
        <translation>Pods fallidos</translation>
    </message>
    <message>
        <source>Autoscaler</source>
        <translation>Autoscaler</translation>
    </message>
    <message>
        <source>%1 to %2 pods</source>
        <translation>de %1 a %2 pods</translation>
    </message>
    <message>
        <source>Measured</source>
        <translation>Medido</translation>
    </message>
    <message>
        <source>nothing yet</source>
        <translation>nada todavía</translation>
    </message>
    <message>
        <source>Target</source>
        <translation>Objetivo</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tipo</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>Puertos</translation>
    </message>
    <message>
        <source>Visits</source>
        <translation>Visitas</translation>
    </message>
    <message>
        <source>%1 per s to %2</source>
        <translation>%1 por s a %2</translation>
    </message>
    <message>
        <source>Answered</source>
        <translation>Con respuesta</translation>
    </message>
    <message>
        <source>Not in time</source>
        <translation>No a tiempo</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Rechazadas</translation>
    </message>
    <message>
        <source>Half are faster than</source>
        <translation>La mitad tarda menos de</translation>
    </message>
    <message>
        <source>99 of 100 are faster than</source>
        <translation>99 de 100 tardan menos de</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>listo</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>no listo</translation>
    </message>
    <message>
        <source>terminating</source>
        <translation>terminando</translation>
    </message>
    <message>
        <source>still serving</source>
        <translation>aún atiende</translation>
    </message>
    <message>
        <source>Calls</source>
        <translation>Llama a</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>Etiquetas</translation>
    </message>
    <message>
        <source>Labels of its pods</source>
        <translation>Etiquetas de sus pods</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selector</translation>
    </message>
    <message>
        <source>all pods</source>
        <translation>todos los pods</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Versión</translation>
    </message>
    <message>
        <source>Pods (%1)</source>
        <translation>Pods (%1)</translation>
    </message>
    <message>
        <source>Taints</source>
        <translation>Taints</translation>
    </message>
    <message>
        <source>Pods that do not tolerate it must leave.</source>
        <translation>Los pods que no lo toleran deben irse.</translation>
    </message>
    <message>
        <source>Only pods that tolerate it are sent here.</source>
        <translation>Aquí solo se envían pods que lo toleran.</translation>
    </message>
    <message>
        <source>Pods that do not tolerate it rather go elsewhere.</source>
        <translation>Los pods que no lo toleran prefieren otro nodo.</translation>
    </message>
    <message>
        <source>Belongs to</source>
        <translation>Pertenece a</translation>
    </message>
    <message>
        <source>Endpoints (%1)</source>
        <translation>Endpoints (%1)</translation>
    </message>
    <message>
        <source>%1 every %2 s</source>
        <translation>%1 cada %2 s</translation>
    </message>
    <message>
        <source>passes</source>
        <translation>pasa</translation>
    </message>
    <message>
        <source>failed, and ended its last run</source>
        <translation>falló y terminó su última ejecución</translation>
    </message>
    <message>
        <source>is not asked now</source>
        <translation>no se consulta ahora</translation>
    </message>
    <message>
        <source>fails</source>
        <translation>falla</translation>
    </message>
    <message>
        <source>has not passed yet</source>
        <translation>aún no ha pasado</translation>
    </message>
    <message>
        <source>Startup probe</source>
        <translation>La sonda startup</translation>
    </message>
    <message>
        <source>Readiness probe</source>
        <translation>La sonda readiness</translation>
    </message>
    <message>
        <source>Liveness probe</source>
        <translation>La sonda liveness</translation>
    </message>
    <message>
        <source>Claim</source>
        <translation>Claim</translation>
    </message>
    <message>
        <source>is missing</source>
        <translation>falta</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>en %1</translation>
    </message>
    <message>
        <source>as variables</source>
        <translation>como variables</translation>
    </message>
    <message>
        <source>It assumes that the program works.</source>
        <translation>Supone que el programa funciona.</translation>
    </message>
    <message>
        <source>The model does not run its command.</source>
        <translation>El modelo no ejecuta su comando.</translation>
    </message>
    <message>
        <source>The model does not know this image.</source>
        <translation>El modelo no conoce esta imagen.</translation>
    </message>
    <message>
        <source>It assumes that the program works, and answers requests with a page that names the pod.</source>
        <translation>Supone que el programa funciona y responde a las peticiones con una página que nombra al pod.</translation>
    </message>
    <message>
        <source>The model does not know %1.</source>
        <translation>El modelo no conoce %1.</translation>
    </message>
    <message>
        <source>From there on it assumes that the container does its work.</source>
        <translation>A partir de ahí supone que el contenedor hace su trabajo.</translation>
    </message>
    <message>
        <source>The model runs the image&apos;s own command.</source>
        <translation>El modelo ejecuta el comando propio de la imagen.</translation>
    </message>
    <message>
        <source>The model runs its command:</source>
        <translation>El modelo ejecuta su comando:</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Tolerations</source>
        <translation>Tolerancias</translation>
    </message>
    <message>
        <source>Nodes with such a taint: %1</source>
        <translation>Nodos con ese taint: %1</translation>
    </message>
    <message>
        <source>It may stay on such a node for %1 s.</source>
        <translation>Puede seguir %1 s en un nodo así.</translation>
    </message>
    <message>
        <source>No node has such a taint now.</source>
        <translation>Ahora ningún nodo tiene ese taint.</translation>
    </message>
    <message>
        <source>Its × repairs it, and so does Delete.</source>
        <translation>Su × lo repara, y también Supr.</translation>
    </message>
    <message>
        <source>The Cluster menu turns commands on for this simulation.</source>
        <translation>El menú Clúster activa los comandos para esta simulación.</translation>
    </message>
    <message>
        <source>Resize waits</source>
        <translation>Redimensión en espera</translation>
    </message>
    <message>
        <source>CPU granted</source>
        <translation>CPU concedida</translation>
    </message>
    <message>
        <source>Memory granted</source>
        <translation>Memoria concedida</translation>
    </message>
</context>
<context>
    <name>Interventions</name>
    <message>
        <source>add {machine}</source>
        <translation>añadir {machine}</translation>
    </message>
    <message>
        <source>remove {machine}</source>
        <translation>quitar {machine}</translation>
    </message>
    <message>
        <source>cut the power of {machine}</source>
        <translation>cortar la corriente de {machine}</translation>
    </message>
    <message>
        <source>switch {machine} on</source>
        <translation>encender {machine}</translation>
    </message>
    <message>
        <source>crash the {process} of {machine}</source>
        <translation>tumbar el {process} de {machine}</translation>
    </message>
    <message>
        <source>start the {process} of {machine}</source>
        <translation>arrancar el {process} de {machine}</translation>
    </message>
    <message>
        <source>pull the cable of {machine}</source>
        <translation>desenchufar el cable de {machine}</translation>
    </message>
    <message>
        <source>plug the cable of {machine}</source>
        <translation>enchufar el cable de {machine}</translation>
    </message>
    <message>
        <source>cut the network from {a} to {b}</source>
        <translation>cortar la red de {a} hacia {b}</translation>
    </message>
    <message>
        <source>cut the network between {a} and {b}</source>
        <translation>cortar la red entre {a} y {b}</translation>
    </message>
    <message>
        <source>heal the network</source>
        <translation>reparar la red</translation>
    </message>
    <message>
        <source>set the load of {object} to {cpu}m</source>
        <translation>fijar la carga de {object} en {cpu}m</translation>
    </message>
    <message>
        <source>save a snapshot</source>
        <translation>guardar un snapshot</translation>
    </message>
    <message>
        <source>save a snapshot from {machine}</source>
        <translation>guardar un snapshot de {machine}</translation>
    </message>
    <message>
        <source>restore snapshot {number}</source>
        <translation>restaurar el snapshot {number}</translation>
    </message>
    <message>
        <source>apply {title}</source>
        <translation>aplicar {title}</translation>
    </message>
    <message>
        <source>apply {count} objects</source>
        <translation>aplicar {count} objetos</translation>
    </message>
    <message>
        <source>scale {object} to {replicas}</source>
        <translation>escalar {object} a {replicas}</translation>
    </message>
    <message>
        <source>set the image of {object} to {image}</source>
        <translation>cambiar la imagen de {object} a {image}</translation>
    </message>
    <message>
        <source>delete {object}</source>
        <translation>borrar {object}</translation>
    </message>
    <message>
        <source>cordon {node}</source>
        <translation>aplicar cordon a {node}</translation>
    </message>
    <message>
        <source>uncordon {node}</source>
        <translation>aplicar uncordon a {node}</translation>
    </message>
    <message>
        <source>the {process} of {machine} is paused</source>
        <translation>el {process} de {machine} está en pausa</translation>
    </message>
    <message>
        <source>the {process} of {machine} keeps crashing</source>
        <translation>el {process} de {machine} se cae una y otra vez</translation>
    </message>
    <message>
        <source>the clock of {machine} runs at {amount} % of its speed</source>
        <translation>el reloj de {machine} va al {amount} % de su velocidad</translation>
    </message>
    <message>
        <source>each sync of {machine}&apos;s disk takes {amount} ms longer</source>
        <translation>cada sync del disco de {machine} tarda {amount} ms más</translation>
    </message>
    <message>
        <source>the disk of {machine} is full</source>
        <translation>el disco de {machine} está lleno</translation>
    </message>
    <message>
        <source>the disk of {machine} is lost</source>
        <translation>el disco de {machine} se ha perdido</translation>
    </message>
    <message>
        <source>etcd&apos;s log on {machine} is damaged</source>
        <translation>el log de etcd en {machine} está dañado</translation>
    </message>
    <message>
        <source>messages of {way} take {amount} ms longer</source>
        <translation>los mensajes de {way} tardan {amount} ms más</translation>
    </message>
    <message>
        <source>{amount} % of the messages of {way} are lost</source>
        <translation>se pierde el {amount} % de los mensajes de {way}</translation>
    </message>
    <message>
        <source>{amount} % of the messages of {way} arrive twice</source>
        <translation>el {amount} % de los mensajes de {way} llega dos veces</translation>
    </message>
    <message>
        <source>{amount} % of the messages of {way} are held up</source>
        <translation>el {amount} % de los mensajes de {way} se retrasa</translation>
    </message>
    <message>
        <source>messages of {way} share {amount} kB/s</source>
        <translation>los mensajes de {way} comparten {amount} kB/s</translation>
    </message>
    <message>
        <source>no longer: {sentence}</source>
        <translation>ya no: {sentence}</translation>
    </message>
    <message>
        <source>heal: {sentence}</source>
        <translation>reparar: {sentence}</translation>
    </message>
    <message>
        <source>fault: {sentence}</source>
        <translation>avería: {sentence}</translation>
    </message>
    <message>
        <source>heal everything</source>
        <translation>repararlo todo</translation>
    </message>
    <message>
        <source>{machine} has no power</source>
        <translation>{machine} no tiene corriente</translation>
    </message>
    <message>
        <source>the cable of {machine} is out</source>
        <translation>el cable de {machine} está quitado</translation>
    </message>
    <message>
        <source>the {process} of {machine} is stopped</source>
        <translation>el {process} de {machine} está parado</translation>
    </message>
    <message>
        <source>hand etcd&apos;s leadership over to {machine}</source>
        <translation>ceder el liderazgo de etcd a {machine}</translation>
    </message>
    <message>
        <source>load the snapshot {file}</source>
        <translation>cargar el snapshot {file}</translation>
    </message>
    <message>
        <source>restore snapshot {number}, revisions raised by {bump}</source>
        <translation>restaurar el snapshot {number}, con las revisiones subidas en {bump}</translation>
    </message>
    <message>
        <source>{sentence}, and start nobody else anew</source>
        <translation>{sentence}, sin arrancar de nuevo a nadie más</translation>
    </message>
    <message>
        <source>remove {machine} by force</source>
        <translation>quitar {machine} por la fuerza</translation>
    </message>
    <message>
        <source>drain {node}</source>
        <translation>drain de {node} (vaciarlo)</translation>
    </message>
    <message>
        <source>undo the rollout of {object}</source>
        <translation>deshacer el rollout de {object}</translation>
    </message>
    <message>
        <source>take {object} back to revision {revision}</source>
        <translation>devolver {object} a la revisión {revision}</translation>
    </message>
    <message>
        <source>make {object} stop answering</source>
        <translation>hacer que {object} deje de responder</translation>
    </message>
    <message>
        <source>crash {object}</source>
        <translation>tumbar {object}</translation>
    </message>
    <message>
        <source>let {object} run out of memory</source>
        <translation>dejar a {object} sin memoria</translation>
    </message>
    <message>
        <source>make {object} answer again</source>
        <translation>hacer que {object} vuelva a responder</translation>
    </message>
    <message>
        <source>etcd on {machine} has used up its quota</source>
        <translation>etcd en {machine} ha agotado su cuota</translation>
    </message>
    <message>
        <source>make {object} answer slowly</source>
        <translation>hacer que {object} responda despacio</translation>
    </message>
    <message>
        <source>send the visitors {name} away</source>
        <translation>despedir a los visitantes {name}</translation>
    </message>
    <message>
        <source>{count} visits a second to {where}</source>
        <translation>{count} visitas por segundo a {where}</translation>
    </message>
    <message>
        <source>nobody knows the name {name}</source>
        <translation>nadie conoce el nombre {name}</translation>
    </message>
    <message>
        <source>its name says {address}</source>
        <translation>su nombre dice {address}</translation>
    </message>
    <message>
        <source>DNS says {address}</source>
        <translation>el DNS dice {address}</translation>
    </message>
    <message>
        <source>{address} is an address already</source>
        <translation>{address} ya es una dirección</translation>
    </message>
    <message>
        <source>DNS knows no {name}</source>
        <translation>el DNS no conoce {name}</translation>
    </message>
    <message>
        <source>no pod of the cluster&apos;s DNS answers</source>
        <translation>ningún pod del DNS del clúster responde</translation>
    </message>
    <message>
        <source>a policy does not let it ask DNS</source>
        <translation>una política no le deja preguntar al DNS</translation>
    </message>
    <message>
        <source>the question to DNS is lost</source>
        <translation>la pregunta al DNS se pierde</translation>
    </message>
    <message>
        <source>none: no pod of {service} is ready</source>
        <translation>ninguno: ningún pod de {service} está listo</translation>
    </message>
    <message>
        <source>none: {service} has no such port</source>
        <translation>ninguno: {service} no tiene ese puerto</translation>
    </message>
    <message>
        <source>none: {service} wants a pod on {node} itself</source>
        <translation>ninguno: {service} quiere un pod en {node} mismo</translation>
    </message>
    <message>
        <source>none: nobody listens there</source>
        <translation>ninguno: allí no escucha nadie</translation>
    </message>
    <message>
        <source>the one at {address}, which has gone</source>
        <translation>el de {address}, que ya no existe</translation>
    </message>
    <message>
        <source>none: {address} is outside of the cluster</source>
        <translation>ninguno: {address} está fuera del clúster</translation>
    </message>
    <message>
        <source>the address is that of {pod} itself</source>
        <translation>la dirección es la de {pod} mismo</translation>
    </message>
    <message>
        <source>the one on {to}, no other is ready</source>
        <translation>el de {to}, ningún otro está listo</translation>
    </message>
    <message>
        <source>the one on {to}, of {count} that are ready</source>
        <translation>el de {to}, de {count} que están listos</translation>
    </message>
    <message>
        <source>no: {policy} does not let it out</source>
        <translation>no: {policy} no la deja salir</translation>
    </message>
    <message>
        <source>no: {policy} does not let it in</source>
        <translation>no: {policy} no la deja entrar</translation>
    </message>
    <message>
        <source>nothing: the packet was dropped</source>
        <translation>nada: el paquete fue descartado</translation>
    </message>
    <message>
        <source>yes: {policy} lets it pass</source>
        <translation>sí: {policy} la deja pasar</translation>
    </message>
    <message>
        <source>yes: no policy forbids it</source>
        <translation>sí: ninguna política lo prohíbe</translation>
    </message>
    <message>
        <source>an answer after {seconds}</source>
        <translation>una respuesta tras {seconds}</translation>
    </message>
    <message>
        <source>nothing: nobody has this address</source>
        <translation>nada: nadie tiene esta dirección</translation>
    </message>
    <message>
        <source>nothing: {machine} has no power</source>
        <translation>nada: {machine} no tiene corriente</translation>
    </message>
    <message>
        <source>nothing: the cable of {machine} is out</source>
        <translation>nada: el cable de {machine} está fuera</translation>
    </message>
    <message>
        <source>nothing: {machine} cannot be reached</source>
        <translation>nada: no se llega a {machine}</translation>
    </message>
    <message>
        <source>nothing was sent</source>
        <translation>no se envió nada</translation>
    </message>
    <message>
        <source>nothing within {seconds}</source>
        <translation>nada en {seconds}</translation>
    </message>
    <message>
        <source>a refusal</source>
        <translation>un rechazo</translation>
    </message>
    <message>
        <source>an error: {pod} got no answer itself</source>
        <translation>un error: {pod} tampoco tuvo respuesta</translation>
    </message>
    <message>
        <source>follow a visitor&apos;s request to {where}</source>
        <translation>seguir la petición de un visitante a {where}</translation>
    </message>
    <message>
        <source>follow a request from {object} to {where}</source>
        <translation>seguir una petición de {object} a {where}</translation>
    </message>
    <message>
        <source>{client}: evict {object}</source>
        <translation>{client}: desalojar {object}</translation>
    </message>
    <message>
        <source>{client}: scale {object}</source>
        <translation>{client}: escalar {object}</translation>
    </message>
    <message>
        <source>{client}: create {object}</source>
        <translation>{client}: crear {object}</translation>
    </message>
    <message>
        <source>{client}: delete {object}</source>
        <translation>{client}: borrar {object}</translation>
    </message>
    <message>
        <source>{client}: change {object}</source>
        <translation>{client}: cambiar {object}</translation>
    </message>
    <message>
        <source>yes: a pod&apos;s own node may always ask it</source>
        <translation>sí: el propio nodo de un pod siempre puede preguntarle</translation>
    </message>
    <message>
        <source>No pod is replaced.</source>
        <translation>No se sustituye ningún pod.</translation>
    </message>
    <message>
        <source>One pod is replaced.</source>
        <translation>Se sustituye un pod.</translation>
    </message>
    <message>
        <source>The {pods} pods are replaced, one by one.</source>
        <translation>Los {pods} pods se sustituyen, uno a uno.</translation>
    </message>
    <message>
        <source>The {pods} pods are replaced, all at once.</source>
        <translation>Los {pods} pods se sustituyen, todos a la vez.</translation>
    </message>
    <message>
        <source>The {pods} pods are replaced, up to {some} at a time.</source>
        <translation>Los {pods} pods se sustituyen, hasta {some} a la vez.</translation>
    </message>
    <message>
        <source>The rollout is paused, so the pods stay for now.</source>
        <translation>El rollout está en pausa, así que los pods siguen por ahora.</translation>
    </message>
    <message>
        <source>All pods stop before the new ones start.</source>
        <translation>Todos los pods se detienen antes de que arranquen los nuevos.</translation>
    </message>
    <message>
        <source>Only the next Jobs get it.</source>
        <translation>Solo lo reciben los próximos Jobs.</translation>
    </message>
    <message>
        <source>The pods stay as they are until they are deleted.</source>
        <translation>Los pods siguen como están hasta que se borren.</translation>
    </message>
    <message>
        <source>The pods are replaced on several nodes at a time.</source>
        <translation>Los pods se sustituyen en varios nodos a la vez.</translation>
    </message>
    <message>
        <source>The pods are replaced, node by node.</source>
        <translation>Los pods se sustituyen, nodo a nodo.</translation>
    </message>
    <message>
        <source>The spec of a pod cannot change.</source>
        <translation>La spec de un pod no puede cambiar.</translation>
    </message>
    <message>
        <source>The pod is deleted and made anew.</source>
        <translation>El pod se borra y se crea de nuevo.</translation>
    </message>
    <message>
        <source>The template of a Job cannot change.</source>
        <translation>La plantilla de un Job no puede cambiar.</translation>
    </message>
    <message>
        <source>The Job is deleted, made anew, and runs again.</source>
        <translation>El Job se borra, se crea de nuevo y vuelve a ejecutarse.</translation>
    </message>
    <message>
        <source>Claim templates cannot change.</source>
        <translation>Las plantillas de claim no pueden cambiar.</translation>
    </message>
    <message>
        <source>The StatefulSet is deleted and made anew, so all its pods stop.</source>
        <translation>El StatefulSet se borra y se crea de nuevo, así que todos sus pods se detienen.</translation>
    </message>
    <message>
        <source>The class of a claim cannot change.</source>
        <translation>La clase de un claim no puede cambiar.</translation>
    </message>
    <message>
        <source>The empty claim is deleted and made anew.</source>
        <translation>El claim vacío se borra y se crea de nuevo.</translation>
    </message>
    <message>
        <source>The pod goes on running.</source>
        <translation>El pod sigue ejecutándose.</translation>
    </message>
    <message>
        <source>This changes the pod template.</source>
        <translation>Esto cambia la plantilla de los pods.</translation>
    </message>
    <message>
        <source>The policy {to} lets {from} out</source>
        <translation>La política {to} deja salir a {from}</translation>
    </message>
    <message>
        <source>{from} sends {path} to {to}</source>
        <translation>{from} envía {path} a {to}</translation>
    </message>
    <message>
        <source>It no longer selects {name}.</source>
        <translation>Deja de seleccionar {name}.</translation>
    </message>
    <message>
        <source>{to} declares no port, so the target port stays.</source>
        <translation>{to} no declara ningún puerto, así que el puerto de destino no cambia.</translation>
    </message>
    <message>
        <source>The Service {from} selects the pods of {to}</source>
        <translation>El Service {from} selecciona los pods de {to}</translation>
    </message>
    <message>
        <source>Visits follow the call from {from} to {address}</source>
        <translation>Las visitas siguen la llamada de {from} a {address}</translation>
    </message>
    <message>
        <source>{from} asks {address}</source>
        <translation>{from} llama a {address}</translation>
    </message>
    <message>
        <source>The policy {to} lets {from} in</source>
        <translation>La política {to} deja entrar a {from}</translation>
    </message>
    <message>
        <source>It lets in {names}.</source>
        <translation>Deja entrar a {names}.</translation>
    </message>
    <message>
        <source>The ports that visitors use stay open to all.</source>
        <translation>Los puertos que usan los visitantes siguen abiertos a todos.</translation>
    </message>
    <message>
        <source>It lets nobody in until an arrow leads to its gate.</source>
        <translation>No deja entrar a nadie hasta que una flecha llegue a su puerta.</translation>
    </message>
    <message>
        <source>The variable {name} is removed.</source>
        <translation>Se quita la variable {name}.</translation>
    </message>
    <message>
        <source>{from} no longer uses {to}</source>
        <translation>{from} deja de usar {to}</translation>
    </message>
    <message>
        <source>{from} no longer sends requests to {to}</source>
        <translation>{from} deja de enviar peticiones a {to}</translation>
    </message>
    <message>
        <source>The Service {from} loses its selector</source>
        <translation>El Service {from} pierde su selector</translation>
    </message>
    <message>
        <source>Nobody keeps its endpoints up to date.</source>
        <translation>Nadie mantiene al día sus endpoints.</translation>
    </message>
    <message>
        <source>{from} no longer asks {to}</source>
        <translation>{from} deja de llamar a {to}</translation>
    </message>
    <message>
        <source>{to} is the pattern, and is not mounted itself.</source>
        <translation>{to} sirve de modelo y no se monta.</translation>
    </message>
    <message>
        <source>Each pod of {from} gets a claim of its own, at {path}</source>
        <translation>Cada pod de {from} recibe su propio claim, en {path}</translation>
    </message>
    <message>
        <source>{from} reads {to} as environment</source>
        <translation>{from} lee {to} como entorno</translation>
    </message>
    <message>
        <source>as files</source>
        <translation>como archivos</translation>
    </message>
    <message>
        <source>{from} reads {to} as files in {path}</source>
        <translation>{from} lee {to} como archivos en {path}</translation>
    </message>
    <message>
        <source>one claim for all pods</source>
        <translation>un claim para todos los pods</translation>
    </message>
    <message>
        <source>Only pods of one node can share this claim.</source>
        <translation>Solo los pods de un mismo nodo pueden compartir este claim.</translation>
    </message>
    <message>
        <source>{from} mounts {to} at {path}</source>
        <translation>{from} monta {to} en {path}</translation>
    </message>
    <message>
        <source>{to} gets the class and the modes of {from}.</source>
        <translation>{to} recibe la clase y los modos de {from}.</translation>
    </message>
    <message>
        <source>A claim keeps its volume for life.</source>
        <translation>Un claim conserva su volumen de por vida.</translation>
    </message>
    <message>
        <source>{from} is bound to the volume {to}</source>
        <translation>{from} se vincula al volumen {to}</translation>
    </message>
    <message>
        <source>{to} still needs the keys tls.crt and tls.key.</source>
        <translation>A {to} aún le faltan las claves tls.crt y tls.key.</translation>
    </message>
    <message>
        <source>{from} serves TLS with the certificate in {to}</source>
        <translation>{from} sirve TLS con el certificado de {to}</translation>
    </message>
    <message>
        <source>It needs CPU requests, so {to} gets 100m.</source>
        <translation>Necesita peticiones de CPU, así que {to} recibe 100m.</translation>
    </message>
    <message>
        <source>It keeps between {least} and {most} pods.</source>
        <translation>Mantiene entre {least} y {most} pods.</translation>
    </message>
    <message>
        <source>The autoscaler {from} scales {to}</source>
        <translation>El autoescalador {from} escala {to}</translation>
    </message>
    <message>
        <source>The budget {from} protects {to}</source>
        <translation>El presupuesto {from} protege {to}</translation>
    </message>
    <message>
        <source>The policy {from} protects {to}</source>
        <translation>La política {from} protege {to}</translation>
    </message>
    <message>
        <source>The pods of {name} get the label {key}={name}.</source>
        <translation>Los pods de {name} reciben la etiqueta {key}={name}.</translation>
    </message>
    <message>
        <source>The Service {to} is made for it, too.</source>
        <translation>Para ello se crea también el Service {to}.</translation>
    </message>
    <message>
        <source>New {kind} {name}</source>
        <translation>Nuevo {kind} {name}</translation>
    </message>
    <message>
        <source>New {kind} {name} in {ns}</source>
        <translation>Nuevo {kind} {name} en {ns}</translation>
    </message>
    <message>
        <source>The {kind} {name} is new.</source>
        <translation>El {kind} {name} es nuevo.</translation>
    </message>
    <message>
        <source>change {object}</source>
        <translation>cambiar {object}</translation>
    </message>
    <message>
        <source>change the {field} of {object}</source>
        <translation>cambiar {field} de {object}</translation>
    </message>
    <message>
        <source>change the {field} and the {other} of {object}</source>
        <translation>cambiar {field} y {other} de {object}</translation>
    </message>
    <message>
        <source>create {object}</source>
        <translation>crear {object}</translation>
    </message>
    <message>
        <source>create {object}, and {count} more</source>
        <translation>crear {object}, y {count} más</translation>
    </message>
    <message>
        <source>delete {object}, and {count} more</source>
        <translation>borrar {object}, y {count} más</translation>
    </message>
    <message>
        <source>change {object}, and {count} more</source>
        <translation>cambiar {object}, y {count} más</translation>
    </message>
    <message>
        <source>change nothing</source>
        <translation>no cambiar nada</translation>
    </message>
    <message>
        <source>rename {object} to {name}</source>
        <translation>cambiar el nombre de {object} a {name}</translation>
    </message>
    <message>
        <source>change {machine}</source>
        <translation>cambiar {machine}</translation>
    </message>
    <message>
        <source>pod {pod} on {node}</source>
        <translation>pod {pod} en {node}</translation>
    </message>
    <message>
        <source>No page from {name}</source>
        <translation>No hay página de {name}</translation>
    </message>
    <message>
        <source>What happened: {what}.</source>
        <translation>Qué ha pasado: {what}.</translation>
    </message>
    <message>
        <source>The window says where it ended: “{what}”.</source>
        <translation>La ventana dice dónde terminó: «{what}».</translation>
    </message>
    <message>
        <source>attach to {object}</source>
        <translation>conectarse al proceso de {object}</translation>
    </message>
    <message>
        <source>open a shell in {object}</source>
        <translation>abrir un shell en {object}</translation>
    </message>
    <message>
        <source>run {program} in {object}</source>
        <translation>ejecutar {program} en {object}</translation>
    </message>
    <message>
        <source>type in {object}</source>
        <translation>escribir en {object}</translation>
    </message>
    <message>
        <source>connect to {object}</source>
        <translation>conectar con {object}</translation>
    </message>
    <message>
        <source>say that the image {image} exists</source>
        <translation>decir que la imagen {image} existe</translation>
    </message>
    <message>
        <source>the API server at {address}</source>
        <translation>el servidor de la API en {address}</translation>
    </message>
    <message>
        <source>The Gateway {from} takes the route {to}</source>
        <translation>El Gateway {from} acepta la ruta {to}</translation>
    </message>
    <message>
        <source>{from} sends its requests to {to}</source>
        <translation>{from} envía sus peticiones a {to}</translation>
    </message>
    <message>
        <source>{from} gives {to} the weight 10</source>
        <translation>{from} da a {to} el peso 10</translation>
    </message>
    <message>
        <source>{from} is no pod, so its ports open to all.</source>
        <translation>{from} no es un pod, así que sus puertos se abren a todos.</translation>
    </message>
    <message>
        <source>The route leaves the Gateway</source>
        <translation>La ruta deja el Gateway</translation>
    </message>
    <message>
        <source>The cluster gets the Gateway API&apos;s definitions.</source>
        <translation>El clúster recibe las definiciones de la Gateway API.</translation>
    </message>
    <message>
        <source>{route} sends it elsewhere ({status})</source>
        <translation>{route} la envía a otro sitio ({status})</translation>
    </message>
    <message>
        <source>no rule takes this path ({status})</source>
        <translation>ninguna regla acepta esta ruta ({status})</translation>
    </message>
    <message>
        <source>{route} has no Service for it ({status})</source>
        <translation>{route} no tiene un Service para ella ({status})</translation>
    </message>
    <message>
        <source>the route {route} leads to {service}</source>
        <translation>la ruta {route} lleva a {service}</translation>
    </message>
    <message>
        <source>the route {route} gives {service} {percent} %</source>
        <translation>la ruta {route} da a {service} el {percent} %</translation>
    </message>
    <message>
        <source>the kubelet skips {file}: {what}</source>
        <translation>el kubelet omite {file}: {what}</translation>
    </message>
    <message>
        <source>the model runs no static pods on this machine, so {file} has no effect</source>
        <translation>el modelo no ejecuta pods estáticos en esta máquina, así que {file} no tiene efecto</translation>
    </message>
    <message>
        <source>the model skips {file}: it reads at most 30 manifests of 256 KiB each</source>
        <translation>el modelo omite {file}: lee como máximo 30 manifiestos de 256 KiB cada uno</translation>
    </message>
    <message>
        <source>{file} names the same pod as {what}, and a real kubelet may run either. Keep copies in another folder</source>
        <translation>{file} nombra el mismo pod que {what}, y un kubelet real puede ejecutar cualquiera. Guarda las copias en otra carpeta</translation>
    </message>
    <message>
        <source>the model does not read this change of {file}: {what}</source>
        <translation>el modelo no lee este cambio de {file}: {what}</translation>
    </message>
    <message>
        <source>the model does not read {file}</source>
        <translation>el modelo no lee {file}</translation>
    </message>
    <message>
        <source>the kubelet of {machine} stops {process}, because it has no valid manifest</source>
        <translation>el kubelet de {machine} detiene {process}, porque no tiene un manifiesto válido</translation>
    </message>
    <message>
        <source>the kubelet of {machine} restarts {process}, because its manifest has changed</source>
        <translation>el kubelet de {machine} reinicia {process}, porque su manifiesto ha cambiado</translation>
    </message>
    <message>
        <source>the kubelet of {machine} starts {process} from its manifest</source>
        <translation>el kubelet de {machine} arranca {process} a partir de su manifiesto</translation>
    </message>
    <message>
        <source>the etcd of {machine} has no data, and begins an empty cluster</source>
        <translation>el etcd de {machine} no tiene datos y empieza un clúster vacío</translation>
    </message>
    <message>
        <source>the etcd of {machine} starts from other data, at revision {revision}</source>
        <translation>el etcd de {machine} arranca con otros datos (revisión {revision})</translation>
    </message>
    <message>
        <source>the etcd of {machine} has room, but alarms stay until disarmed</source>
        <translation>el etcd de {machine} tiene sitio; falta desactivar las alarmas</translation>
    </message>
    <message>
        <source>a snapshot is unpacked into {folder} on {machine}</source>
        <translation>se extrae un snapshot en {folder} de {machine}</translation>
    </message>
    <message>
        <source>the {process} of {machine} is stopped with systemctl</source>
        <translation>se detiene el {process} de {machine} con systemctl</translation>
    </message>
    <message>
        <source>the {process} of {machine} is started with systemctl</source>
        <translation>se arranca el {process} de {machine} con systemctl</translation>
    </message>
    <message>
        <source>disarm the alarms of etcd</source>
        <translation>desactivar las alarmas de etcd</translation>
    </message>
    <message>
        <source>etcd still has the alarm NOSPACE</source>
        <translation>etcd sigue con la alarma NOSPACE</translation>
    </message>
    <message>
        <source>unhealthy cluster: {machine} cannot join etcd while a member is down</source>
        <translation>clúster no sano: {machine} no entra en etcd con un miembro caído</translation>
    </message>
    <message>
        <source>cluster ID mismatch: the etcd of {machine} is in a separate cluster</source>
        <translation>ID de clúster distinto: el etcd de {machine} está en otro clúster</translation>
    </message>
    <message>
        <source>etcd has several members. Unless all start from the same data, they form separate clusters</source>
        <translation>etcd tiene varios miembros. Si no arrancan todos con los mismos datos, forman clústeres separados</translation>
    </message>
    <message>
        <source>none: {address} is for pods of {to}, but none has it</source>
        <translation>ninguno: ningún pod de {to} tiene {address}</translation>
    </message>
    <message>
        <source>type in the terminal</source>
        <translation>escribir en el terminal</translation>
    </message>
    <message>
        <source>etcd is split: {machine} and {other} have different data, and form separate clusters</source>
        <translation>etcd está dividido: {machine} y {other} tienen datos distintos y forman clústeres separados</translation>
    </message>
    <message>
        <source>copy a file</source>
        <translation>copiar un archivo</translation>
    </message>
    <message>
        <source>resize {object}</source>
        <translation>redimensionar {object}</translation>
    </message>
</context>
<context>
    <name>KubectlRun</name>
    <message>
        <source>kubectl is missing. Put it beside Maqueta or on your PATH; every package of Maqueta has it.</source>
        <translation>Falta kubectl. Ponlo junto a Maqueta o en tu PATH; todos los paquetes de Maqueta lo traen.</translation>
    </message>
    <message>
        <source>This port opens on your real computer, for your browser. curl does not reach it from here.</source>
        <translation>Este puerto se abre en tu ordenador real, para tu navegador. curl no llega a él desde aquí.</translation>
    </message>
    <message>
        <source>kubectl was stopped: a command may bring %1 MiB, in %2 pieces.</source>
        <translation>Se ha detenido kubectl: un comando puede traer %1 MiB, en %2 partes.</translation>
    </message>
    <message>
        <source>--flatten does not read the files that a kubeconfig names here. Use --embed-certs when you add them.</source>
        <translation>Aquí --flatten no lee los archivos que nombra un kubeconfig. Usa --embed-certs al añadirlos.</translation>
    </message>
</context>
<context>
    <name>LessonText</name>
    <message>
        <source>Right.</source>
        <translation>Correcto.</translation>
    </message>
    <message>
        <source>en</source>
        <extracomment>The code of the language that lessons are told in: en or es.</extracomment>
        <translation>es</translation>
    </message>
    <message>
        <source>Not quite. The right answer is: %1.</source>
        <translation>No exactamente. La respuesta correcta es: %1.</translation>
    </message>
    <message>
        <source>Beginning</source>
        <translation>Comienzo</translation>
    </message>
    <message>
        <source>Sentence</source>
        <translation>Frase</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Pregunta</translation>
    </message>
    <message>
        <source>Goal</source>
        <translation>Objetivo</translation>
    </message>
    <message>
        <source>Hint</source>
        <translation>Pista</translation>
    </message>
    <message>
        <source>Your actions</source>
        <translation>Tus acciones</translation>
    </message>
    <message>
        <source>Exercise start</source>
        <translation>Inicio del ejercicio</translation>
    </message>
    <message>
        <source>experiment %1</source>
        <translation>experimento %1</translation>
    </message>
    <message>
        <source>Right, %1: %2</source>
        <translation>Correcto, %1: %2</translation>
    </message>
    <message>
        <source>Not quite. It is %1: %2</source>
        <translation>No exactamente. Es la %1: %2</translation>
    </message>
    <message>
        <source>The answer is %1: %2</source>
        <translation>La respuesta es la %1: %2</translation>
    </message>
</context>
<context>
    <name>LineConfiner</name>
    <message>
        <source>kubectl has no command “%1”.</source>
        <translation>kubectl no tiene el comando “%1”.</translation>
    </message>
    <message>
        <source>kubectl %1 does not work in this terminal. Try: kubectl get --raw /api</source>
        <translation>kubectl %1 no funciona en este terminal. Prueba: kubectl get --raw /api</translation>
    </message>
    <message>
        <source>kubectl cannot use the path “%1” in this terminal. Give the file a plainer name.</source>
        <translation>kubectl no puede usar la ruta “%1” en este terminal. Dale al archivo un nombre más sencillo.</translation>
    </message>
    <message>
        <source>%1 would reach your real computer, so this terminal does not take it.</source>
        <translation>%1 llegaría a tu ordenador real, así que este terminal no lo acepta.</translation>
    </message>
    <message>
        <source>%1 needs a value.</source>
        <translation>%1 necesita un valor.</translation>
    </message>
    <message>
        <source>kubectl fetches only an address that you have typed in full, and not %1.</source>
        <translation>kubectl solo descarga una dirección que hayas escrito entera, y no %1.</translation>
    </message>
    <message>
        <source>This terminal reads no %1 file. Use the shell&apos;s alias instead.</source>
        <translation>Este terminal no lee ningún archivo %1. Usa en su lugar el alias de la shell.</translation>
    </message>
</context>
<context>
    <name>Locale</name>
    <message>
        <source>en</source>
        <comment>the code of your language</comment>
        <translation>es</translation>
    </message>
</context>
<context>
    <name>MacMenuBar</name>
    <message>
        <source>Window</source>
        <translation>Ventana</translation>
    </message>
    <message>
        <source>Minimize</source>
        <translation>Minimizar</translation>
    </message>
</context>
<context>
    <name>MenuTable</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Archivo</translation>
    </message>
    <message>
        <source>New</source>
        <translation>Nuevo</translation>
    </message>
    <message>
        <source>From power-on</source>
        <translation>Desde el encendido</translation>
    </message>
    <message>
        <source>Open recent</source>
        <translation>Abrir reciente</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Editar</translation>
    </message>
    <message>
        <source>History</source>
        <translation>Historial</translation>
    </message>
    <message>
        <source>Edit selected</source>
        <translation>Editar lo seleccionado</translation>
    </message>
    <message>
        <source>Annotate</source>
        <translation>Anotar</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ver</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Zoom</source>
        <translation>Zoom</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>Paneles</translation>
    </message>
    <message>
        <source>Arrange</source>
        <translation>Ordenar</translation>
    </message>
    <message>
        <source>Workers by label</source>
        <translation>Workers por etiqueta</translation>
    </message>
    <message>
        <source>Align</source>
        <translation>Alinear</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Tiempo</translation>
    </message>
    <message>
        <source>Run until</source>
        <translation>Ejecutar hasta que</translation>
    </message>
    <message>
        <source>Branches</source>
        <translation>Ramas</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Línea de tiempo</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Tema</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Idioma</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Clúster</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Añadir</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Desplegar</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>Romper</translation>
    </message>
    <message>
        <source>Restore snapshot</source>
        <translation>Restaurar snapshot</translation>
    </message>
    <message>
        <source>Connect</source>
        <translation>Conectar</translation>
    </message>
    <message>
        <source>Selected</source>
        <translation>Lo seleccionado</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Ajustes</translation>
    </message>
    <message>
        <source>&amp;Lessons</source>
        <translation>&amp;Lecciones</translation>
    </message>
    <message>
        <source>Demonstrations</source>
        <translation>Demostraciones</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Abrir</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>A&amp;yuda</translation>
    </message>
    <message>
        <source>Motion</source>
        <translation>Movimiento</translation>
    </message>
    <message>
        <source>Tab, Enter</source>
        <translation>Tab, Intro</translation>
    </message>
    <message>
        <source>Walk through the parts, open one</source>
        <translation>Recorrer las piezas, abrir una</translation>
    </message>
    <message>
        <source>Menu</source>
        <translation>Menú</translation>
    </message>
    <message>
        <source>What can be done with the part</source>
        <translation>Qué se puede hacer con la pieza</translation>
    </message>
    <message>
        <source>Del</source>
        <translation>Supr</translation>
    </message>
    <message>
        <source>Delete the part, repair the fault</source>
        <translation>Borrar la parte, reparar el fallo</translation>
    </message>
    <message>
        <source>Rename the object or the branch</source>
        <translation>Renombrar el objeto o la rama</translation>
    </message>
    <message>
        <source>Show or hide the ReplicaSets</source>
        <translation>Mostrar u ocultar los ReplicaSets</translation>
    </message>
    <message>
        <source>W, Tab, Enter</source>
        <translation>W, Tab, Intro</translation>
    </message>
    <message>
        <source>Draw an arrow: begin, choose, apply</source>
        <translation>Flecha: empezar, elegir, aplicar</translation>
    </message>
    <message>
        <source>Ctrl+Enter</source>
        <translation>Ctrl+Intro</translation>
    </message>
    <message>
        <source>Apply the YAML, end a note</source>
        <translation>Aplicar el YAML, acabar una nota</translation>
    </message>
    <message>
        <source>Ctrl+Space</source>
        <translation>Ctrl+Espacio</translation>
    </message>
    <message>
        <source>Complete a field in YAML</source>
        <translation>Completar un campo en YAML</translation>
    </message>
    <message>
        <source>Ctrl+Shift + arrows</source>
        <translation>Ctrl+Mayús + flechas</translation>
    </message>
    <message>
        <source>Resize a note, aim an arrow</source>
        <translation>Estirar una nota, apuntar una flecha</translation>
    </message>
    <message>
        <source>Alt+Shift + arrows</source>
        <translation>Alt+Mayús + flechas</translation>
    </message>
    <message>
        <source>Move the tail of an arrow</source>
        <translation>Mover la cola de una flecha</translation>
    </message>
    <message>
        <source>Cancel, deselect, stop presenting</source>
        <translation>Cancelar, soltar, dejar de presentar</translation>
    </message>
    <message>
        <source>Ctrl + arrows</source>
        <translation>Ctrl + flechas</translation>
    </message>
    <message>
        <source>Drag</source>
        <translation>Arrastrar</translation>
    </message>
    <message>
        <source>Select several machines</source>
        <translation>Seleccionar varias máquinas</translation>
    </message>
    <message>
        <source>Alt + drag</source>
        <translation>Alt + arrastrar</translation>
    </message>
    <message>
        <source>Shift + drop</source>
        <translation>Mayús + soltar</translation>
    </message>
    <message>
        <source>Pin the pod to that node</source>
        <translation>Fijar el pod a ese nodo</translation>
    </message>
    <message>
        <source>Space + drag</source>
        <translation>Espacio + arrastrar</translation>
    </message>
    <message>
        <source>Wheel</source>
        <translation>Rueda</translation>
    </message>
    <message>
        <source>Zoom in and out</source>
        <translation>Acercar y alejar</translation>
    </message>
    <message>
        <source>← →, Tab and S</source>
        <translation>← →, Tab y S</translation>
    </message>
    <message>
        <source>Drawing a cut: its line, its sides</source>
        <translation>Al dibujar un corte: línea, lados</translation>
    </message>
    <message>
        <source>O, Enter</source>
        <translation>O, Intro</translation>
    </message>
    <message>
        <source>Drawing a cut: one way, apply</source>
        <translation>Al dibujar un corte: un sentido, aplicar</translation>
    </message>
    <message>
        <source>Timeline: zoom in, out, show all</source>
        <translation>Línea de tiempo: acercar, alejar, todo</translation>
    </message>
    <message>
        <source>Move the selected boxes</source>
        <translation>Mover las cajas elegidas</translation>
    </message>
    <message>
        <source>Move a box without snapping</source>
        <translation>Mover una caja sin ajuste</translation>
    </message>
    <message>
        <source>Move the diagram (or middle drag)</source>
        <translation>Mover el diagrama (o botón central)</translation>
    </message>
    <message>
        <source>Kubernetes version</source>
        <translation>Versión de Kubernetes</translation>
    </message>
    <message>
        <source>Copy in</source>
        <translation>Traer</translation>
    </message>
</context>
<context>
    <name>Messages</name>
    <message>
        <source>bind</source>
        <translation>asignar</translation>
    </message>
    <message>
        <source>read</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>create</source>
        <translation>crear</translation>
    </message>
    <message>
        <source>status</source>
        <translation>estado</translation>
    </message>
    <message>
        <source>write</source>
        <translation>escribir</translation>
    </message>
    <message>
        <source>delete</source>
        <translation>borrar</translation>
    </message>
    <message>
        <source>would you vote?</source>
        <translation>¿me votarías?</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>I would</source>
        <translation>te votaría</translation>
    </message>
    <message>
        <source>vote for me</source>
        <translation>vótame</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>voto</translation>
    </message>
    <message>
        <source>snapshot</source>
        <translation>snapshot</translation>
    </message>
    <message>
        <source>propose</source>
        <translation>proponer</translation>
    </message>
    <message>
        <source>append</source>
        <translation>añadir</translation>
    </message>
    <message>
        <source>watch</source>
        <translation>vigilar</translation>
    </message>
    <message>
        <source>I am alive</source>
        <translation>estoy vivo</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>rechazado</translation>
    </message>
    <message>
        <source>nobody here</source>
        <translation>aquí no hay nadie</translation>
    </message>
    <message>
        <source>how busy?</source>
        <translation>¿cuánta carga?</translation>
    </message>
</context>
<context>
    <name>Narrator</name>
    <message>
        <source>The cluster runs.</source>
        <translation>El clúster está en marcha.</translation>
    </message>
    <message>
        <source>Pods that are ready: %1 of %2.</source>
        <translation>Pods listos: %1 de %2.</translation>
    </message>
    <message>
        <source>Visitors keep coming, %1 a second.</source>
        <translation>Siguen llegando visitantes, %1 por segundo.</translation>
    </message>
    <message>
        <source>All of them get an answer.</source>
        <translation>Todos reciben respuesta.</translation>
    </message>
    <message>
        <source>None of them gets an answer.</source>
        <translation>Ninguno recibe respuesta.</translation>
    </message>
    <message>
        <source>Some of them get no answer.</source>
        <translation>Algunos no reciben respuesta.</translation>
    </message>
    <message>
        <source>Not every pod is ready.</source>
        <translation>No todos los pods están listos.</translation>
    </message>
    <message>
        <source>Nothing in the cluster can change now.</source>
        <translation>Ahora nada puede cambiar en el clúster.</translation>
    </message>
    <message>
        <source>Not every machine works.</source>
        <translation>No todas las máquinas funcionan.</translation>
    </message>
</context>
<context>
    <name>NetworkForms</name>
    <message>
        <source>Port</source>
        <translation>Puerto</translation>
    </message>
    <message>
        <source>Port of the pods</source>
        <translation>Puerto de los pods</translation>
    </message>
    <message>
        <source>the same</source>
        <translation>el mismo</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protocolo</translation>
    </message>
    <message>
        <source>Node port</source>
        <translation>Puerto del nodo</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>Puertos</translation>
    </message>
    <message>
        <source>Each row leads one port of the Service to a port of its pods.</source>
        <translation>Cada fila lleva un puerto del Service a un puerto de sus pods.</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tipo</translation>
    </message>
    <message>
        <source>External name</source>
        <translation>Nombre externo</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selector</translation>
    </message>
    <message>
        <source>Headless</source>
        <translation>Headless</translation>
    </message>
    <message>
        <source>A headless Service has no address, and the DNS answers with those of its pods.</source>
        <translation>Un Service headless no tiene dirección, y el DNS responde con las de sus pods.</translation>
    </message>
    <message>
        <source>Leads to</source>
        <translation>Lleva a</translation>
    </message>
    <message>
        <source>The selector finds the pods of these workloads.</source>
        <translation>El selector encuentra los pods de estas cargas de trabajo.</translation>
    </message>
    <message>
        <source>to any pod</source>
        <translation>a cualquier pod</translation>
    </message>
    <message>
        <source>to the same pod</source>
        <translation>al mismo pod</translation>
    </message>
    <message>
        <source>A caller&apos;s next connection goes</source>
        <translation>La siguiente conexión va</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Ruta</translation>
    </message>
    <message>
        <source>and below</source>
        <translation>y lo que sigue</translation>
    </message>
    <message>
        <source>exactly</source>
        <translation>exacta</translation>
    </message>
    <message>
        <source>as the class says</source>
        <translation>según la clase</translation>
    </message>
    <message>
        <source>Match</source>
        <translation>Coincidencia</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Reglas</translation>
    </message>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>every host</source>
        <translation>cualquier host</translation>
    </message>
    <message>
        <source>Class</source>
        <translation>Clase</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>The rules send requests to these Services.</source>
        <translation>Las reglas envían peticiones a estos Services.</translation>
    </message>
    <message>
        <source>Lets in</source>
        <translation>Deja entrar</translation>
    </message>
    <message>
        <source>Caller</source>
        <translation>Origen</translation>
    </message>
    <message>
        <source>Lets out</source>
        <translation>Deja salir</translation>
    </message>
    <message>
        <source>Destination</source>
        <translation>Destino</translation>
    </message>
    <message>
        <source>all pods</source>
        <translation>todos los pods</translation>
    </message>
    <message>
        <source>what comes in</source>
        <translation>lo que entra</translation>
    </message>
    <message>
        <source>what goes out</source>
        <translation>lo que sale</translation>
    </message>
    <message>
        <source>both directions</source>
        <translation>ambos sentidos</translation>
    </message>
    <message>
        <source>Protects</source>
        <translation>Protege</translation>
    </message>
    <message>
        <source>A row means the pods that match in the namespaces that match; * stands for all.</source>
        <translation>Una fila son los pods que coinciden en los namespaces que coinciden; * significa todos.</translation>
    </message>
    <message>
        <source>Pods with</source>
        <translation>Pods con</translation>
    </message>
    <message>
        <source>In namespace</source>
        <translation>En el namespace</translation>
    </message>
    <message>
        <source>this one</source>
        <translation>este</translation>
    </message>
    <message>
        <source>Or addresses</source>
        <translation>O direcciones</translation>
    </message>
    <message>
        <source>anybody</source>
        <translation>cualquiera</translation>
    </message>
    <message>
        <source>any</source>
        <translation>cualquiera</translation>
    </message>
    <message>
        <source>Applies to</source>
        <translation>Se aplica a</translation>
    </message>
</context>
<context>
    <name>Outline</name>
    <message>
        <source>Virtual network</source>
        <translation>Red virtual</translation>
    </message>
    <message>
        <source>zone {name}</source>
        <translation>zona {name}</translation>
    </message>
    <message>
        <source>without {label}</source>
        <translation>sin {label}</translation>
    </message>
    <message>
        <source>no power</source>
        <translation>sin corriente</translation>
    </message>
    <message>
        <source>cable pulled</source>
        <translation>cable desconectado</translation>
    </message>
    <message>
        <source>a Node without a machine</source>
        <translation>un Node sin máquina</translation>
    </message>
    <message>
        <source>You · kubectl</source>
        <translation>Tú · kubectl</translation>
    </message>
    <message>
        <source>Load balancer :6443</source>
        <translation>Balanceador :6443</translation>
    </message>
    <message>
        <source>does not run</source>
        <translation>no se ejecuta</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>en pausa</translation>
    </message>
    <message>
        <source>leader of term {term}</source>
        <translation>líder del mandato {term}</translation>
    </message>
    <message>
        <source>holds the Lease</source>
        <translation>tiene el Lease</translation>
    </message>
    <message>
        <source>{count} more pods</source>
        <translation>{count} pods más</translation>
    </message>
    <message>
        <source>Waiting for a node</source>
        <translation>Esperan un nodo</translation>
    </message>
    <message>
        <source>Visitors {name}</source>
        <translation>Visitantes {name}</translation>
    </message>
    <message>
        <source>asks</source>
        <translation>pide</translation>
    </message>
    <message>
        <source>{ready} of {all} ready</source>
        <translation>{ready} de {all} listos</translation>
    </message>
    <message>
        <source>policy {name}</source>
        <translation>política {name}</translation>
    </message>
    <message>
        <source>namespace {name}</source>
        <translation>namespace {name}</translation>
    </message>
    <message>
        <source>{count} more</source>
        <translation>{count} más</translation>
    </message>
</context>
<context>
    <name>Palette</name>
    <message>
        <source>Machines</source>
        <translation>Máquinas</translation>
    </message>
    <message>
        <source>Control plane</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>A machine that joins the control plane</source>
        <translation>Una máquina que se une al control plane</translation>
    </message>
    <message>
        <source>Worker</source>
        <translation>Worker</translation>
    </message>
    <message>
        <source>A machine that runs pods</source>
        <translation>Una máquina que ejecuta pods</translation>
    </message>
    <message>
        <source>Power cut</source>
        <translation>Apagón</translation>
    </message>
    <message>
        <source>Drop it on a machine: it goes dark at once</source>
        <translation>Suéltalo en una máquina: se apaga al instante</translation>
    </message>
    <message>
        <source>Crash a process</source>
        <translation>Tumbar proceso</translation>
    </message>
    <message>
        <source>Drop it on a process: it ends, and is started again</source>
        <translation>Suéltalo en un proceso: termina y se vuelve a arrancar</translation>
    </message>
    <message>
        <source>Pull the cable</source>
        <translation>Quitar el cable</translation>
    </message>
    <message>
        <source>Drop it on a machine: it runs on, and nobody hears it</source>
        <translation>Suéltalo en una máquina: sigue en marcha y queda aislada</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Cargas</translation>
    </message>
    <message>
        <source>Pod</source>
        <translation>Pod</translation>
    </message>
    <message>
        <source>One pod, without anybody who replaces it</source>
        <translation>Un pod solo, sin nadie que lo reponga</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>Deployment</translation>
    </message>
    <message>
        <source>Copies of a pod that are kept running</source>
        <translation>Copias de un pod que se mantienen en marcha</translation>
    </message>
    <message>
        <source>Open a file…</source>
        <translation>Abrir un fichero…</translation>
    </message>
    <message>
        <source>Apply manifests in YAML or JSON</source>
        <translation>Aplicar manifiestos en YAML o JSON</translation>
    </message>
    <message>
        <source>Partition</source>
        <translation>Partición</translation>
    </message>
    <message>
        <source>Drop it on the network: two sides that do not hear each other</source>
        <translation>Suéltala sobre la red: dos lados que no se comunican</translation>
    </message>
    <message>
        <source>Examples</source>
        <translation>Ejemplos</translation>
    </message>
    <message>
        <source>Online shop</source>
        <translation>Tienda en línea</translation>
    </message>
    <message>
        <source>Five Deployments that are there from the beginning</source>
        <translation>Cinco Deployments que están desde el principio</translation>
    </message>
    <message>
        <source>Guestbook</source>
        <translation>Libro de visitas</translation>
    </message>
    <message>
        <source>A page in three copies and its two stores</source>
        <translation>Una página en tres copias y sus dos almacenes</translation>
    </message>
    <message>
        <source>Urgent work</source>
        <translation>Trabajo urgente</translation>
    </message>
    <message>
        <source>Where no node has room, less important pods make room</source>
        <translation>Donde ningún nodo tiene sitio, los pods menos importantes lo dejan</translation>
    </message>
    <message>
        <source>etcd machine</source>
        <translation>Máquina de etcd</translation>
    </message>
    <message>
        <source>A machine for one more member, where etcd has its own machines</source>
        <translation>Una máquina para un miembro más, donde etcd tiene las suyas</translation>
    </message>
    <message>
        <source>StatefulSet</source>
        <translation>StatefulSet</translation>
    </message>
    <message>
        <source>Pods that keep their names and their disks, such as a database</source>
        <translation>Pods que conservan su nombre y su disco, como una base de datos</translation>
    </message>
    <message>
        <source>DaemonSet</source>
        <translation>DaemonSet</translation>
    </message>
    <message>
        <source>One pod on every node, such as a collector of logs</source>
        <translation>Un pod en cada nodo, como un recolector de logs</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>Job</translation>
    </message>
    <message>
        <source>Pods that do their work once, and end</source>
        <translation>Pods que hacen su trabajo una vez y terminan</translation>
    </message>
    <message>
        <source>CronJob</source>
        <translation>CronJob</translation>
    </message>
    <message>
        <source>A Job again and again, by the clock</source>
        <translation>Un Job una y otra vez, según el reloj</translation>
    </message>
    <message>
        <source>Stops answering</source>
        <translation>Deja de responder</translation>
    </message>
    <message>
        <source>Drop it on a pod or a workload: the program runs on, and its probes fail</source>
        <translation>Suéltalo sobre un pod o una carga de trabajo: el programa sigue, y sus sondas fallan</translation>
    </message>
    <message>
        <source>Program crashes</source>
        <translation>El programa se cae</translation>
    </message>
    <message>
        <source>Drop it on a pod or a workload: the container ends with an error</source>
        <translation>Suéltalo sobre un pod o una carga de trabajo: el contenedor termina con un error</translation>
    </message>
    <message>
        <source>Out of memory</source>
        <translation>Sin memoria</translation>
    </message>
    <message>
        <source>Drop it on a pod or a workload: the container is killed</source>
        <translation>Suéltalo sobre un pod o una carga de trabajo: matan el contenedor</translation>
    </message>
    <message>
        <source>Answers slowly</source>
        <translation>Responde despacio</translation>
    </message>
    <message>
        <source>Drop it on a pod or a workload: each answer takes 5 s, and most probes fail</source>
        <translation>Suéltalo sobre un pod o una carga de trabajo: cada respuesta tarda 5 s, y fallan casi todas las sondas</translation>
    </message>
    <message>
        <source>Visitors</source>
        <translation>Visitantes</translation>
    </message>
    <message>
        <source>Ingress</source>
        <translation>Ingress</translation>
    </message>
    <message>
        <source>Leads visitors to Services, by host and path</source>
        <translation>Lleva a los visitantes a los Services, según el host y la ruta</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>One address for the pods that it selects</source>
        <translation>Una dirección para los pods que selecciona</translation>
    </message>
    <message>
        <source>ConfigMap</source>
        <translation>ConfigMap</translation>
    </message>
    <message>
        <source>Settings that pods read as variables or as files</source>
        <translation>Ajustes que los pods leen como variables o como archivos</translation>
    </message>
    <message>
        <source>Secret</source>
        <translation>Secret</translation>
    </message>
    <message>
        <source>Passwords and keys that pods read as variables or as files</source>
        <translation>Contraseñas y claves que los pods leen como variables o como archivos</translation>
    </message>
    <message>
        <source>Volume claim (PVC)</source>
        <translation>Claim (PVC)</translation>
    </message>
    <message>
        <source>Asks for a disk that outlives its pod</source>
        <translation>Pide un disco que dura más que su pod</translation>
    </message>
    <message>
        <source>Volume (PV)</source>
        <translation>Volumen (PV)</translation>
    </message>
    <message>
        <source>A disk that a claim can take</source>
        <translation>Un disco que un claim puede tomar</translation>
    </message>
    <message>
        <source>Autoscaler (HPA)</source>
        <translation>Autoescalador (HPA)</translation>
    </message>
    <message>
        <source>Adds and removes the pods of a workload as its load changes</source>
        <translation>Añade y quita pods de una carga de trabajo según cambia su uso</translation>
    </message>
    <message>
        <source>Disruption budget</source>
        <translation>Presupuesto (PDB)</translation>
    </message>
    <message>
        <source>Says how many pods must stay while a node is drained</source>
        <translation>Dice cuántos pods deben quedar mientras se vacía un nodo</translation>
    </message>
    <message>
        <source>Network policy</source>
        <translation>Política de red</translation>
    </message>
    <message>
        <source>Says who may talk to the pods that it selects</source>
        <translation>Dice quién puede hablar con los pods que selecciona</translation>
    </message>
    <message>
        <source>Resource quota</source>
        <translation>Cuota de recursos</translation>
    </message>
    <message>
        <source>Limits what all pods of a namespace may ask for</source>
        <translation>Limita lo que pueden pedir todos los pods de un namespace</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>A place with names, quotas and rights of its own</source>
        <translation>Un lugar con nombres, cuotas y permisos propios</translation>
    </message>
    <message>
        <source>Note</source>
        <translation>Nota</translation>
    </message>
    <message>
        <source>Arrow</source>
        <translation>Flecha</translation>
    </message>
    <message>
        <source>Points at a thing, and changes nothing in the cluster</source>
        <translation>Señala algo, y no cambia nada en el clúster</translation>
    </message>
    <message>
        <source>Frame</source>
        <translation>Marco</translation>
    </message>
    <message>
        <source>Goes around things that belong together</source>
        <translation>Rodea las cosas que van juntas</translation>
    </message>
    <message>
        <source>Rules</source>
        <translation>Reglas</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Notas</translation>
    </message>
    <message>
        <source>Blog</source>
        <translation>Blog</translation>
    </message>
    <message>
        <source>A page, and its database as a StatefulSet with disks</source>
        <translation>Una página y su base de datos, un StatefulSet con discos</translation>
    </message>
    <message>
        <source>Gateway</source>
        <translation>Gateway</translation>
    </message>
    <message>
        <source>Takes visitors in for its routes. Drop it on a Service</source>
        <translation>Deja entrar visitantes para sus rutas. Suéltalo sobre un Service</translation>
    </message>
    <message>
        <source>HTTPRoute</source>
        <translation>HTTPRoute</translation>
    </message>
    <message>
        <source>Leads a Gateway&apos;s visitors to Services, by path or weight</source>
        <translation>Lleva los visitantes de un Gateway a Services, por ruta o por peso</translation>
    </message>
    <message>
        <source>Drop them on a Service: people outside ask it for something</source>
        <translation>Suéltalos en un Service: gente de fuera le pide algo</translation>
    </message>
    <message>
        <source>Drop it on a thing or on the background, and write</source>
        <translation>Suéltala sobre algo o sobre el fondo, y escribe</translation>
    </message>
    <message>
        <source>Split the network</source>
        <translation>Dividir la red</translation>
    </message>
    <message>
        <source>Networking</source>
        <translation>Red</translation>
    </message>
    <message>
        <source>Config and storage</source>
        <translation>Configuración y discos</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>Romper</translation>
    </message>
    <message>
        <source>Add</source>
        <translation>Añadir</translation>
    </message>
    <message>
        <source>a machine for pods</source>
        <translation>una máquina para pods</translation>
    </message>
    <message>
        <source>runs your containers</source>
        <translation>ejecuta contenedores</translation>
    </message>
    <message>
        <source>one address for them</source>
        <translation>una dirección para ellos</translation>
    </message>
    <message>
        <source>send requests</source>
        <translation>envían peticiones</translation>
    </message>
</context>
<context>
    <name>PlacementForm</name>
    <message>
        <source>Placement</source>
        <translation>Ubicación</translation>
    </message>
    <message>
        <source>Weight</source>
        <translation>Peso</translation>
    </message>
    <message>
        <source>Place</source>
        <translation>Lugar</translation>
    </message>
    <message>
        <source>a node</source>
        <translation>un nodo</translation>
    </message>
    <message>
        <source>a zone</source>
        <translation>una zona</translation>
    </message>
    <message>
        <source>Pods with</source>
        <translation>Pods con</translation>
    </message>
    <message>
        <source>Node selector</source>
        <translation>Selector de nodos</translation>
    </message>
    <message>
        <source>any node</source>
        <translation>cualquier nodo</translation>
    </message>
    <message>
        <source>Tolerations</source>
        <translation>Tolerancias</translation>
    </message>
    <message>
        <source>The pods may run on a node in spite of a taint that matches one of these rows.</source>
        <translation>Los pods pueden ejecutarse en un nodo pese a un taint que coincida con una de estas filas.</translation>
    </message>
    <message>
        <source>Taint</source>
        <translation>Taint</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>any</source>
        <translation>cualquiera</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>Efecto</translation>
    </message>
    <message>
        <source>For (s)</source>
        <translation>Por (s)</translation>
    </message>
    <message>
        <source>Node affinity, required</source>
        <translation>Afinidad de nodo, obligatoria</translation>
    </message>
    <message>
        <source>The pods run only on nodes that match one of these rows.</source>
        <translation>Los pods solo se ejecutan en nodos que coinciden con una de estas filas.</translation>
    </message>
    <message>
        <source>Node affinity, preferred</source>
        <translation>Afinidad de nodo, preferida</translation>
    </message>
    <message>
        <source>The scheduler prefers nodes that match these rows, and takes others if it must.</source>
        <translation>El scheduler prefiere los nodos que coinciden con estas filas, y toma otros si hace falta.</translation>
    </message>
    <message>
        <source>Scheduler</source>
        <translation>Scheduler</translation>
    </message>
    <message>
        <source>Fixed node</source>
        <translation>Nodo fijo</translation>
    </message>
    <message>
        <source>Priority class</source>
        <translation>Clase de prioridad</translation>
    </message>
    <message>
        <source>Spread</source>
        <translation>Reparto</translation>
    </message>
    <message>
        <source>Skew</source>
        <translation>Desvío</translation>
    </message>
    <message>
        <source>wait</source>
        <translation>esperar</translation>
    </message>
    <message>
        <source>run anyway</source>
        <translation>ejecutar igual</translation>
    </message>
    <message>
        <source>Otherwise</source>
        <translation>Si no</translation>
    </message>
    <message>
        <source>Pod anti-affinity, required</source>
        <translation>Antiafinidad de pod, obligatoria</translation>
    </message>
    <message>
        <source>Pod anti-affinity, preferred</source>
        <translation>Antiafinidad de pod, preferida</translation>
    </message>
    <message>
        <source>Pod affinity, required</source>
        <translation>Afinidad de pod, obligatoria</translation>
    </message>
    <message>
        <source>Pod affinity, preferred</source>
        <translation>Afinidad de pod, preferida</translation>
    </message>
</context>
<context>
    <name>Player</name>
    <message>
        <source>You did this: %1.</source>
        <translation>Has hecho esto: %1.</translation>
    </message>
    <message>
        <source>%1 starts at %2; %3 is kept.</source>
        <translation>%1 empieza en %2; %3 se conserva.</translation>
    </message>
    <message>
        <source>%1 is back in its place.</source>
        <translation>%1 vuelve a su sitio.</translation>
    </message>
    <message>
        <source>Back to %1, before: %2.</source>
        <translation>De vuelta a %1, antes de: %2.</translation>
    </message>
    <message>
        <source>Again at %1: %2.</source>
        <translation>Otra vez a las %1: %2.</translation>
    </message>
    <message>
        <source>move %1</source>
        <translation>mover %1</translation>
    </message>
    <message>
        <source>This is %1.</source>
        <translation>Esta es la %1.</translation>
    </message>
    <message>
        <source>%1 is deleted.</source>
        <translation>Se borra la %1.</translation>
    </message>
    <message>
        <source>branch %1</source>
        <translation>rama %1</translation>
    </message>
    <message>
        <source>They part at %1.</source>
        <translation>Se separan en %1.</translation>
    </message>
    <message>
        <source>move %1 machines</source>
        <translation>mover %1 máquinas</translation>
    </message>
    <message>
        <source>Again: %1.</source>
        <translation>Otra vez: %1.</translation>
    </message>
    <message numerus="yes">
        <source>%1, and %n more</source>
        <translation>
            <numerusform>%1 y %n más</numerusform>
            <numerusform>%1 y %n más</numerusform>
        </translation>
    </message>
    <message>
        <source>The API has not answered.</source>
        <translation>La API no ha respondido.</translation>
    </message>
    <message>
        <source>group by namespace</source>
        <translation>agrupar por namespace</translation>
    </message>
    <message>
        <source>group by %1</source>
        <translation>agrupar por %1</translation>
    </message>
    <message>
        <source>Undone: %1.</source>
        <translation>Se ha deshecho: %1.</translation>
    </message>
    <message>
        <source>Replaying the past: %1 %.</source>
        <translation>Reconstruyendo el pasado: %1 %.</translation>
    </message>
    <message>
        <source>Meanwhile you can work with the saved state.</source>
        <translation>Mientras tanto puedes trabajar con el estado guardado.</translation>
    </message>
    <message>
        <source>The past is ready.</source>
        <translation>El pasado está listo.</translation>
    </message>
    <message>
        <source>The past is ready. Your actions were repeated after it, so new pods may have other names.</source>
        <translation>El pasado está listo. Tus acciones se repitieron a continuación, así que los pods nuevos pueden tener otros nombres.</translation>
    </message>
    <message>
        <source>This is a copy of your cluster.</source>
        <translation>Esta es una copia de tu clúster.</translation>
    </message>
    <message>
        <source>Ask what happens if a part is lost.</source>
        <translation>Pregunta qué pasa si se pierde una parte.</translation>
    </message>
    <message>
        <source>a copy tries it out…</source>
        <translation>una copia lo prueba…</translation>
    </message>
    <message>
        <source>This cluster is running.</source>
        <translation>Este clúster está en marcha.</translation>
    </message>
    <message>
        <source>Add a worker, drag in a Deployment, or switch a machine off.</source>
        <translation>Añade un worker, arrastra un Deployment o apaga una máquina.</translation>
    </message>
    <message numerus="yes">
        <source>%n machines are back in their places.</source>
        <translation>
            <numerusform>%n máquina vuelve a su sitio.</numerusform>
            <numerusform>%n máquinas vuelven a su sitio.</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 was recorded by another version up to %2: the diagram cannot show what came before.</source>
        <translation>Otra versión grabó %1 hasta %2: el diagrama no puede mostrar lo anterior.</translation>
    </message>
    <message>
        <source>regroup the nodes</source>
        <translation>reagrupar los nodos</translation>
    </message>
    <message>
        <source>move %1 workloads</source>
        <translation>mover %1 cargas</translation>
    </message>
</context>
<context>
    <name>QShortcut</name>
    <message>
        <source>Ctrl</source>
        <translation>Ctrl</translation>
    </message>
    <message>
        <source>Shift</source>
        <translation>Mayús</translation>
    </message>
</context>
<context>
    <name>QuestionMenu</name>
    <message>
        <source>Ask</source>
        <translation>Preguntar</translation>
    </message>
    <message>
        <source>More nodes like %1</source>
        <translation>Más nodos como %1</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>A new pod from a file…</source>
        <translation>Un pod nuevo de un archivo…</translation>
    </message>
    <message>
        <source>Scale %1, which has %2 today</source>
        <translation>Escalar %1, que hoy tiene %2</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>Réplicas</translation>
    </message>
    <message>
        <source>Lose a zone</source>
        <translation>Perder una zona</translation>
    </message>
    <message>
        <source>Lose a pool</source>
        <translation>Perder un grupo</translation>
    </message>
    <message>
        <source>Lose a node</source>
        <translation>Perder un nodo</translation>
    </message>
    <message>
        <source>Drain nodes</source>
        <translation>Vaciar nodos</translation>
    </message>
    <message>
        <source>Upgrade node by node</source>
        <translation>Actualizar nodo a nodo</translation>
    </message>
    <message>
        <source>Scale a workload</source>
        <translation>Escalar una carga</translation>
    </message>
    <message>
        <source>Add nodes</source>
        <translation>Añadir nodos</translation>
    </message>
    <message>
        <source>How many more pods of which workload fit?</source>
        <translation>¿De qué carga quieres saber cuántos pods más caben?</translation>
    </message>
</context>
<context>
    <name>Queue</name>
    <message>
        <source>a node joins</source>
        <translation>llega un nodo</translation>
    </message>
    <message>
        <source>a node gets more room</source>
        <translation>un nodo gana espacio</translation>
    </message>
    <message>
        <source>a node&apos;s labels change</source>
        <translation>cambian las etiquetas de un nodo</translation>
    </message>
    <message>
        <source>a taint or a cordon goes</source>
        <translation>se quita un taint o un cordon</translation>
    </message>
    <message>
        <source>a node is deleted</source>
        <translation>se borra un nodo</translation>
    </message>
    <message>
        <source>a pod ends</source>
        <translation>termina un pod</translation>
    </message>
    <message>
        <source>a pod is placed</source>
        <translation>se coloca un pod</translation>
    </message>
    <message>
        <source>a placed pod&apos;s labels change</source>
        <translation>cambian las etiquetas de un pod colocado</translation>
    </message>
    <message>
        <source>a claim or volume changes</source>
        <translation>cambia un claim o un volumen</translation>
    </message>
    <message>
        <source>a namespace&apos;s labels change</source>
        <translation>cambian las etiquetas de un namespace</translation>
    </message>
</context>
<context>
    <name>Reasons</name>
    <message>
        <source>no metrics</source>
        <translation>sin métricas</translation>
    </message>
    <message>
        <source>at maximum</source>
        <translation>al máximo</translation>
    </message>
    <message>
        <source>its claim {claim} waits for a volume that {provisioner} would make; that is not simulated: apply a PersistentVolume for it</source>
        <translation>su claim {claim} espera un volumen que crearía {provisioner}; eso no se simula: aplica un PersistentVolume para él</translation>
    </message>
    <message>
        <source>its claim {claim} waits for a volume</source>
        <translation>su claim {claim} espera un volumen</translation>
    </message>
    <message>
        <source>no machine stands behind this Node</source>
        <translation>no hay ninguna máquina detrás de este Node</translation>
    </message>
    <message>
        <source>it has no power</source>
        <translation>no tiene corriente</translation>
    </message>
    <message>
        <source>its network cable is out</source>
        <translation>su cable de red está desconectado</translation>
    </message>
    <message>
        <source>its kubelet does not run</source>
        <translation>su kubelet no se ejecuta</translation>
    </message>
    <message>
        <source>its kubelet stands still</source>
        <translation>su kubelet está parado</translation>
    </message>
    <message>
        <source>no {process} runs</source>
        <translation>no se ejecuta ningún {process}</translation>
    </message>
    <message>
        <source>no {process} leads, because etcd has no leader</source>
        <translation>ningún {process} lidera, porque etcd no tiene líder</translation>
    </message>
    <message>
        <source>no {process} leads</source>
        <translation>ningún {process} lidera</translation>
    </message>
    <message>
        <source>{why}, so nobody chooses a node for it</source>
        <translation>{why}, así que nadie le elige un nodo</translation>
    </message>
    <message>
        <source>the scheduler has not looked at it yet</source>
        <translation>el scheduler aún no lo ha mirado</translation>
    </message>
    <message>
        <source>its image cannot be pulled: {message}</source>
        <translation>no se puede descargar su imagen: {message}</translation>
    </message>
    <message>
        <source>the kubelet of {node} has not answered for it yet</source>
        <translation>el kubelet de {node} aún no ha respondido por él</translation>
    </message>
    <message>
        <source>its init containers run first</source>
        <translation>antes se ejecutan sus contenedores init</translation>
    </message>
    <message>
        <source>{node} fetches its image and starts its containers</source>
        <translation>{node} descarga su imagen y arranca sus contenedores</translation>
    </message>
    <message>
        <source>no API server is ready to hear of it</source>
        <translation>ningún servidor de la API está listo para enterarse</translation>
    </message>
    <message>
        <source>its kubelet is silent, last heard of {seconds} s ago</source>
        <translation>su kubelet no responde desde hace {seconds} s</translation>
    </message>
    <message>
        <source>it has no pod network: {why}, which would give it one</source>
        <translation>no tiene red de pods: {why}, que se la daría</translation>
    </message>
    <message>
        <source>it has no pod network: it was given no addresses for pods</source>
        <translation>no tiene red de pods: no se le dieron direcciones para pods</translation>
    </message>
    <message>
        <source>its kubelet has not reported its state yet</source>
        <translation>su kubelet aún no ha comunicado su estado</translation>
    </message>
    <message>
        <source>{node} is out of reach: {why}</source>
        <translation>{node} está fuera de alcance: {why}</translation>
    </message>
    <message>
        <source>it waits for the {kind} {name}, which is not there</source>
        <translation>espera a {kind} {name}, que no existe</translation>
    </message>
    <message>
        <source>its claim {claim} waits for a PersistentVolume of the class {class}, and nothing makes one</source>
        <translation>su claim {claim} espera un PersistentVolume de la clase {class}, y nada crea uno</translation>
    </message>
    <message>
        <source>the volume of its claim {claim} is not attached to {node} yet</source>
        <translation>el volumen de su claim {claim} aún no está conectado a {node}</translation>
    </message>
    <message>
        <source>exceeded quota: the namespace allows only {limit}</source>
        <translation>cuota superada: el namespace solo permite {limit}</translation>
    </message>
    <message>
        <source>the quota wants each pod to state {resource}</source>
        <translation>la cuota exige que cada pod indique {resource}</translation>
    </message>
    <message>
        <source>its ServiceAccount does not exist</source>
        <translation>su ServiceAccount no existe</translation>
    </message>
    <message>
        <source>its PriorityClass does not exist</source>
        <translation>su PriorityClass no existe</translation>
    </message>
    <message>
        <source>a LimitRange forbids pods of this size</source>
        <translation>un LimitRange prohíbe pods de este tamaño</translation>
    </message>
    <message>
        <source>the API server refuses its pods</source>
        <translation>el API server rechaza sus pods</translation>
    </message>
    <message>
        <source>its pods failed too often, so it gave up</source>
        <translation>sus pods fallaron demasiadas veces y se rindió</translation>
    </message>
    <message>
        <source>it ran out of time, so it gave up</source>
        <translation>se le acabó el tiempo y se rindió</translation>
    </message>
    <message>
        <source>a pod failed in a way that ends the Job</source>
        <translation>un pod falló de un modo que termina el Job</translation>
    </message>
    <message>
        <source>the rollout is stuck</source>
        <translation>el rollout está atascado</translation>
    </message>
    <message>
        <source>the rollout is stuck: {why}</source>
        <translation>el rollout está atascado: {why}</translation>
    </message>
    <message>
        <source>the autoscaler needs more pods, but may make only {most}</source>
        <translation>el autoescalador necesita más pods, pero su máximo es {most}</translation>
    </message>
    <message>
        <source>the autoscaler needs pods that request {resource}</source>
        <translation>el autoescalador necesita pods que soliciten {resource}</translation>
    </message>
    <message>
        <source>the autoscaler has no measurements</source>
        <translation>el autoescalador no tiene mediciones</translation>
    </message>
    <message>
        <source>changes wait until it is resumed</source>
        <translation>los cambios esperan a que se reanude</translation>
    </message>
    <message>
        <source>its pod network is not ready yet</source>
        <translation>su red de pods aún no está lista</translation>
    </message>
    <message>
        <source>its kubelet is back and will report soon</source>
        <translation>su kubelet ha vuelto e informará pronto</translation>
    </message>
    <message>
        <source>it waits for the key {key} of the {kind} {name}</source>
        <translation>espera la clave {key} del {kind} {name}</translation>
    </message>
    <message>
        <source>its namespace allows only {level} pods (Pod Security): {why}</source>
        <translation>su namespace solo admite pods {level} (Pod Security): {why}</translation>
    </message>
    <message>
        <source>its RuntimeClass does not exist</source>
        <translation>su RuntimeClass no existe</translation>
    </message>
    <message>
        <source>it asks for the scheduler {scheduler}, but no scheduler has that name</source>
        <translation>pide el scheduler {scheduler}, pero ninguno tiene ese nombre</translation>
    </message>
    <message>
        <source>it has no Node; a kubelet registers one when it starts</source>
        <translation>no tiene Node; un kubelet registra uno al arrancar</translation>
    </message>
</context>
<context>
    <name>ReasonsText</name>
    <message>
        <source>Room left</source>
        <translation>Sitio libre</translation>
    </message>
    <message>
        <source>Balance</source>
        <translation>Equilibrio</translation>
    </message>
    <message>
        <source>Spread</source>
        <translation>Reparto</translation>
    </message>
    <message>
        <source>Taints</source>
        <translation>Taints</translation>
    </message>
    <message>
        <source>Node affinity</source>
        <translation>Afinidad de nodo</translation>
    </message>
    <message>
        <source>Pod affinity</source>
        <translation>Afinidad de pods</translation>
    </message>
    <message>
        <source>Image there</source>
        <translation>Imagen presente</translation>
    </message>
    <message>
        <source>Most room not yet promised.</source>
        <translation>El que más sitio tiene sin prometer.</translation>
    </message>
    <message>
        <source>CPU and memory stay in balance there.</source>
        <translation>CPU y memoria quedan equilibradas allí.</translation>
    </message>
    <message>
        <source>Keeping copies apart decides.</source>
        <translation>Decide separar las copias.</translation>
    </message>
    <message>
        <source>It tolerates that node&apos;s taints best.</source>
        <translation>Es el nodo cuyos taints mejor tolera.</translation>
    </message>
    <message>
        <source>It prefers that node.</source>
        <translation>Prefiere ese nodo.</translation>
    </message>
    <message>
        <source>It prefers the pods that are there.</source>
        <translation>Prefiere los pods que hay allí.</translation>
    </message>
    <message>
        <source>The image is there already.</source>
        <translation>La imagen ya está allí.</translation>
    </message>
    <message>
        <source>%1 decides.</source>
        <translation>Decide: %1.</translation>
    </message>
    <message>
        <source>No other node was possible, so nothing was compared.</source>
        <translation>Ningún otro nodo era posible, así que no se comparó nada.</translation>
    </message>
    <message>
        <source>Several nodes have the most points; chance chose among them.</source>
        <translation>Varios nodos tienen los máximos puntos; entre ellos eligió el azar.</translation>
    </message>
    <message>
        <source>Equal for all: %1.</source>
        <translation>Igual para todos: %1.</translation>
    </message>
    <message>
        <source>Why %1</source>
        <translation>Por qué %1</translation>
    </message>
    <message>
        <source>Why it waits</source>
        <translation>Por qué espera</translation>
    </message>
    <message>
        <source>Measured load</source>
        <translation>Carga medida</translation>
    </message>
    <message>
        <source>Measured load decides: nodes are filled up to 40 % of their CPU.</source>
        <translation>Decide la carga medida: los nodos se llenan hasta el 40 % de su CPU.</translation>
    </message>
    <message>
        <source>It has not been given a node, although it would fit on each one that is ranked here.</source>
        <translation>No se le ha asignado un nodo, aunque cabría en cada uno de los que se puntúan aquí.</translation>
    </message>
    <message>
        <source>It asks for the scheduler %1, but no scheduler has that name: nobody looks for a node.</source>
        <translation>Pide el scheduler %1, pero ninguno tiene ese nombre: nadie busca un nodo.</translation>
    </message>
    <message>
        <source>Another version of Maqueta made this decision. The file has its totals, but not their parts.</source>
        <translation>Esta decisión la tomó otra versión de Maqueta. El archivo tiene sus totales, pero no sus partes.</translation>
    </message>
</context>
<context>
    <name>Recording</name>
    <message>
        <source>The run is still being read.</source>
        <translation>Todavía se está leyendo la ejecución.</translation>
    </message>
    <message>
        <source>The exercise has that already.</source>
        <translation>El ejercicio ya tiene eso.</translation>
    </message>
    <message>
        <source>An exercise has five rules at most.</source>
        <translation>Un ejercicio tiene cinco reglas como máximo.</translation>
    </message>
    <message>
        <source>An exercise has five goals at most.</source>
        <translation>Un ejercicio tiene cinco objetivos como máximo.</translation>
    </message>
    <message>
        <source>recording</source>
        <translation>grabación</translation>
    </message>
    <message>
        <source>true from the start</source>
        <translation>cierto desde el inicio</translation>
    </message>
    <message>
        <source>at the start: no</source>
        <translation>al inicio: no</translation>
    </message>
    <message>
        <source>at the start: {value}</source>
        <translation>al inicio: {value}</translation>
    </message>
    <message>
        <source>has no {field}</source>
        <translation>no tiene {field}</translation>
    </message>
    <message>
        <source>has {field}: {value}</source>
        <translation>tiene {field}: {value}</translation>
    </message>
    <message>
        <source>has another {field}</source>
        <translation>tiene otro valor en {field}</translation>
    </message>
    <message>
        <source>has {field}</source>
        <translation>tiene {field}</translation>
    </message>
    <message>
        <source>is gone</source>
        <translation>ya no existe</translation>
    </message>
    <message>
        <source>exists</source>
        <translation>existe</translation>
    </message>
    <message>
        <source>stays as it was</source>
        <translation>sigue como estaba</translation>
    </message>
    <message>
        <source>the cluster</source>
        <translation>el clúster</translation>
    </message>
    <message>
        <source>holds no pod</source>
        <translation>no aloja ningún pod</translation>
    </message>
    <message>
        <source>holds at most {count} {count|pod|pods}</source>
        <translation>aloja como máximo {count} {count|pod|pods}</translation>
    </message>
    <message>
        <source>is cordoned</source>
        <translation>está acordonado</translation>
    </message>
    <message>
        <source>is Ready</source>
        <translation>está Ready</translation>
    </message>
    <message>
        <source>is not cordoned</source>
        <translation>no está acordonado</translation>
    </message>
    <message>
        <source>holds no pod of {name}</source>
        <translation>no aloja ningún pod de {name}</translation>
    </message>
    <message>
        <source>holds a ready pod of {name}</source>
        <translation>aloja un pod listo de {name}</translation>
    </message>
    <message>
        <source>has the taint {name}</source>
        <translation>tiene el taint {name}</translation>
    </message>
    <message>
        <source>has no taint</source>
        <translation>no tiene ningún taint</translation>
    </message>
    <message>
        <source>At least {count} {count|worker is|workers are} Ready</source>
        <translation>Al menos {count} {count|worker está|workers están} Ready</translation>
    </message>
    <message>
        <source>etcd has at least {count} {count|member that answers|members that answer}</source>
        <translation>etcd tiene al menos {count} {count|miembro que responde|miembros que responden}</translation>
    </message>
    <message>
        <source>{name} has a leader</source>
        <translation>{name} tiene líder</translation>
    </message>
    <message>
        <source>has at least {count} ready {count|pod|pods}</source>
        <translation>tiene al menos {count} {count|pod listo|pods listos}</translation>
    </message>
    <message>
        <source>has no pod</source>
        <translation>no tiene ningún pod</translation>
    </message>
    <message>
        <source>has exactly {count} {count|pod|pods}</source>
        <translation>tiene exactamente {count} {count|pod|pods}</translation>
    </message>
    <message>
        <source>has a pod that succeeded</source>
        <translation>tiene un pod que terminó bien</translation>
    </message>
    <message>
        <source>runs on at least {count} nodes</source>
        <translation>se ejecuta en al menos {count} nodos</translation>
    </message>
    <message>
        <source>runs in at least {count} zones</source>
        <translation>se ejecuta en al menos {count} zonas</translation>
    </message>
    <message>
        <source>has all its pods available</source>
        <translation>tiene todos sus pods disponibles</translation>
    </message>
    <message>
        <source>leads to a pod that answers</source>
        <translation>lleva a un pod que responde</translation>
    </message>
    <message>
        <source>answers at {name}</source>
        <translation>responde en {name}</translation>
    </message>
    <message>
        <source>is Bound</source>
        <translation>está Bound</translation>
    </message>
    <message>
        <source>No visitor gets an error</source>
        <translation>Ningún visitante recibe un error</translation>
    </message>
    <message>
        <source>Visitors get through to {name}</source>
        <translation>Los visitantes llegan a {name}</translation>
    </message>
    <message>
        <source>Every Deployment is available</source>
        <translation>Todos los Deployments están disponibles</translation>
    </message>
    <message>
        <source>No pod is Pending</source>
        <translation>Ningún pod está Pending</translation>
    </message>
    <message>
        <source>Every node is Ready</source>
        <translation>Todos los nodos están Ready</translation>
    </message>
    <message>
        <source>{goal}, for {seconds} s</source>
        <translation>{goal}, durante {seconds} s</translation>
    </message>
    <message>
        <source>A rule must be true from the start.</source>
        <translation>Una regla debe cumplirse desde el inicio.</translation>
    </message>
    <message>
        <source>A loss is tried at the end only.</source>
        <translation>Una pérdida solo se prueba al final.</translation>
    </message>
    <message>
        <source>Try this: {act}.</source>
        <translation>Prueba esto: {act}.</translation>
    </message>
    <message>
        <source>Then: {act}.</source>
        <translation>Después: {act}.</translation>
    </message>
    <message>
        <source>Look at {things}.</source>
        <translation>Fíjate en {things}.</translation>
    </message>
    <message>
        <source>Add a sentence or a goal.</source>
        <translation>Añade una frase o un objetivo.</translation>
    </message>
    <message>
        <source>Write a title.</source>
        <translation>Escribe un título.</translation>
    </message>
    <message>
        <source>Write the task.</source>
        <translation>Escribe la tarea.</translation>
    </message>
    <message>
        <source>Write the question at {time}.</source>
        <translation>Escribe la pregunta de {time}.</translation>
    </message>
    <message>
        <source>The question at {time} needs two to four answers.</source>
        <translation>La pregunta de {time} necesita de dos a cuatro respuestas.</translation>
    </message>
    <message>
        <source>Mark the right answer of the question at {time}.</source>
        <translation>Marca la respuesta correcta de la pregunta de {time}.</translation>
    </message>
    <message>
        <source>Write the sentence at {time}.</source>
        <translation>Escribe la frase de {time}.</translation>
    </message>
    <message>
        <source>without {field}</source>
        <translation>sin {field}</translation>
    </message>
    <message>
        <source>restart the pods of {object}</source>
        <translation>reiniciar los pods de {object}</translation>
    </message>
    <message>
        <source>The control plane has its leaders within 3 minutes of the loss of any of its machines</source>
        <translation>El control plane tiene sus líderes como mucho 3 minutos después de perder cualquiera de sus máquinas</translation>
    </message>
    <message>
        <source>runs {image} in at least {count} ready {count|pod|pods}</source>
        <translation>ejecuta {image} en al menos {count} {count|pod listo|pods listos}</translation>
    </message>
    <message>
        <source>keeps a ready pod through the loss of any worker</source>
        <translation>conserva un pod listo durante la pérdida de cualquier worker</translation>
    </message>
    <message>
        <source>keeps a ready pod through the loss of any zone</source>
        <translation>conserva un pod listo durante la pérdida de cualquier zona</translation>
    </message>
    <message>
        <source>reaches Service {name} on port {port}</source>
        <translation>llega al Service {name} por el puerto {port}</translation>
    </message>
    <message>
        <source>runs, but cannot reach Service {name} on port {port}</source>
        <translation>se ejecuta, pero no puede llegar al Service {name} por el puerto {port}</translation>
    </message>
    <message>
        <source>is reached on port {port} from {name}</source>
        <translation>es accesible por el puerto {port} desde {name}</translation>
    </message>
    <message>
        <source>cannot be reached on port {port} from the running pods of {name}</source>
        <translation>no es accesible por el puerto {port} desde los pods en ejecución de {name}</translation>
    </message>
    <message>
        <source>Every Deployment is available within 8 minutes of the loss of any worker</source>
        <translation>Todos los Deployments están disponibles como mucho 8 minutos después de perder cualquier worker</translation>
    </message>
    <message>
        <source>You changed “{text}”, but not its Spanish.</source>
        <translation>Has cambiado «{text}», pero no su versión en español.</translation>
    </message>
    <message>
        <source>You changed “{text}”, but not its English.</source>
        <translation>Has cambiado «{text}», pero no su versión en inglés.</translation>
    </message>
    <message>
        <source>The class does not see the markers after the exercise starts.</source>
        <translation>La clase no ve los marcadores posteriores al inicio del ejercicio.</translation>
    </message>
    <message>
        <source>Put the start of the exercise on the timeline.</source>
        <translation>Pon el inicio del ejercicio en la línea de tiempo.</translation>
    </message>
    <message>
        <source>Choose a goal on the diagram.</source>
        <translation>Elige un objetivo en el diagrama.</translation>
    </message>
    <message>
        <source>The step of the marker at {time} does not come in this run. Move or remove the marker.</source>
        <translation>El paso del marcador de {time} no llega en esta ejecución. Mueve o quita el marcador.</translation>
    </message>
</context>
<context>
    <name>RecordingWords</name>
    <message>
        <source>The task and the goals appear.</source>
        <translation>Aparecen la tarea y los objetivos.</translation>
    </message>
    <message>
        <source>Each student starts from this moment.</source>
        <translation>Cada alumno empieza en este momento.</translation>
    </message>
    <message>
        <source>drag it to start earlier or later</source>
        <translation>arrástralo para empezar antes o después</translation>
    </message>
    <message>
        <source>time stands still until it is answered</source>
        <translation>el tiempo se detiene hasta que se responde</translation>
    </message>
    <message>
        <source>points at %1</source>
        <translation>señala %1</translation>
    </message>
    <message>
        <source>Solve it yourself.</source>
        <translation>Resuélvelo tú.</translation>
    </message>
    <message>
        <source>Make hints of them</source>
        <translation>Convertirlas en pistas</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>Objetivos</translation>
    </message>
    <message>
        <source>None yet.</source>
        <translation>Aún ninguno.</translation>
    </message>
    <message numerus="yes">
        <source>%n chosen.</source>
        <translation>
            <numerusform>%n elegido.</numerusform>
            <numerusform>%n elegidos.</numerusform>
        </translation>
    </message>
    <message>
        <source>Your solution is judged at this moment.</source>
        <translation>Tu solución se juzga en este momento.</translation>
    </message>
    <message>
        <source>the class sees nothing before it</source>
        <translation>la clase no ve nada anterior</translation>
    </message>
    <message>
        <source>Hint %1</source>
        <translation>Pista %1</translation>
    </message>
    <message>
        <source>helps with goal %1</source>
        <translation>ayuda con el objetivo %1</translation>
    </message>
    <message>
        <source>helps with the whole task</source>
        <translation>ayuda con toda la tarea</translation>
    </message>
    <message>
        <source>Next: act on the cluster as always. For an exercise, press T where the students take over. For a lesson, press N to add a sentence.</source>
        <translation>Ahora: actúa sobre el clúster como siempre. Para un ejercicio, pulsa T donde empiecen los alumnos. Para una lección, pulsa N y añade una frase.</translation>
    </message>
    <message>
        <source>Next: solve it yourself, and let time run until it has worked.</source>
        <translation>Ahora: resuélvelo tú y deja correr el tiempo hasta que funcione.</translation>
    </message>
    <message>
        <source>Next: add more, and type a title. For an exercise, press T where the students take over.</source>
        <translation>Ahora: añade más y escribe un título. Para un ejercicio, pulsa T donde empiecen los alumnos.</translation>
    </message>
    <message>
        <source>Next: type a title, at the top of this panel.</source>
        <translation>Ahora: escribe un título, arriba en este panel.</translation>
    </message>
    <message>
        <source>Next: type the task, below the title.</source>
        <translation>Ahora: escribe la tarea, debajo del título.</translation>
    </message>
    <message>
        <source>It is being checked. You can go on meanwhile.</source>
        <translation>Se está comprobando. Puedes seguir mientras tanto.</translation>
    </message>
    <message>
        <source>It works. Add hints with H or with “Make hints of them”, and save it.</source>
        <translation>Funciona. Añade pistas con H o con «Convertirlas en pistas» y guárdalo.</translation>
    </message>
    <message>
        <source>It works. Write under “Now you” what to try afterwards, and save it.</source>
        <translation>Funciona. Escribe en «Ahora tú» qué probar después y guárdala.</translation>
    </message>
    <message>
        <source>It is ready. Try it, and save it for the class.</source>
        <translation>Ya está. Haz una prueba y guarda el archivo para la clase.</translation>
    </message>
    <message>
        <source>click the diagram to point</source>
        <translation>haz clic en el diagrama para señalar</translation>
    </message>
    <message>
        <source>Your action</source>
        <translation>Tu acción</translation>
    </message>
    <message>
        <source>Your %1 actions</source>
        <translation>Tus %1 acciones</translation>
    </message>
    <message>
        <source>on the diagram</source>
        <translation>en el diagrama</translation>
    </message>
    <message>
        <source>Click on the diagram to add one.</source>
        <translation>Haz clic en el diagrama para añadir uno.</translation>
    </message>
    <message>
        <source>Next: let time run until your solution has worked. Then press G, and click on the diagram what must be true.</source>
        <translation>Ahora: deja correr el tiempo hasta que tu solución funcione. Luego pulsa G y haz clic en el diagrama en lo que debe cumplirse.</translation>
    </message>
    <message>
        <source>Its step does not come in this run. Drag its marker to another.</source>
        <translation>Su paso no llega en esta ejecución. Arrastra su marcador a otro.</translation>
    </message>
    <message>
        <source>The class will not see it: it comes after the exercise starts.</source>
        <translation>La clase no la verá: está después del inicio del ejercicio.</translation>
    </message>
    <message>
        <source>What you do after the exercise starts is listed here.</source>
        <translation>Aquí aparece lo que hagas después del inicio del ejercicio.</translation>
    </message>
    <message>
        <source>To fix: %1</source>
        <translation>Por arreglar: %1</translation>
    </message>
</context>
<context>
    <name>Refusals</name>
    <message>
        <source>skipped, because it holds no manifest</source>
        <translation>se omite porque no contiene ningún manifiesto</translation>
    </message>
    <message>
        <source>Helm&apos;s test hooks are left out, as helm install leaves them out</source>
        <translation>se omiten los hooks de prueba de Helm, igual que con helm install</translation>
    </message>
    <message>
        <source>this kustomization uses Helm charts, which it may download: allow it to run helm (--enable-helm)</source>
        <translation>esta kustomization usa charts de Helm y puede descargarlos: hay que permitirle ejecutar helm (--enable-helm)</translation>
    </message>
    <message>
        <source>a KubeSchedulerConfiguration is the scheduler&apos;s own file, and cannot be applied; for its scoring, give --scoring {type} to whatif or explain, or change the simulation&apos;s setting scheduler.scoring</source>
        <translation>una KubeSchedulerConfiguration es el archivo propio del scheduler y no se puede aplicar; para usar su puntuación, pasa --scoring {type} a whatif o explain, o cambia el ajuste scheduler.scoring de la simulación</translation>
    </message>
    <message>
        <source>the name of a namespace has at most 63 lower-case letters and digits, with hyphens between them</source>
        <translation>el nombre de un namespace tiene como máximo 63 letras minúsculas y dígitos, con guiones entre ellos</translation>
    </message>
    <message>
        <source>--values and --set are ignored, because no Helm chart is named</source>
        <translation>se ignoran --values y --set porque no se indica ningún chart de Helm</translation>
    </message>
    <message>
        <source>{where}, {place}</source>
        <translation>{where}, {place}</translation>
    </message>
    <message>
        <source>is not an object</source>
        <translation>no es un objeto</translation>
    </message>
    <message>
        <source>{name} is not a text</source>
        <translation>{name} no es un texto</translation>
    </message>
    <message>
        <source>{name} is missing</source>
        <translation>falta {name}</translation>
    </message>
    <message>
        <source>{name} is neither true nor false</source>
        <translation>{name} no es ni true ni false</translation>
    </message>
    <message>
        <source>{name} is not a whole number</source>
        <translation>{name} no es un número entero</translation>
    </message>
    <message>
        <source>{name} must lie between {least} and {most}</source>
        <translation>{name} debe estar entre {least} y {most}</translation>
    </message>
    <message>
        <source>{name} is not a list</source>
        <translation>{name} no es una lista</translation>
    </message>
    <message>
        <source>{name} holds something else than texts</source>
        <translation>{name} contiene algo que no es texto</translation>
    </message>
    <message>
        <source>{where}: {what}</source>
        <translation>{where}: {what}</translation>
    </message>
    <message>
        <source>the end of the text</source>
        <translation>el final del texto</translation>
    </message>
    <message>
        <source>the end of the line</source>
        <translation>el final de la línea</translation>
    </message>
    <message>
        <source>the control character {byte}</source>
        <translation>el carácter de control {byte}</translation>
    </message>
    <message>
        <source>expected {wanted}, found {found}</source>
        <translation>se esperaba {wanted} y hay {found}</translation>
    </message>
    <message>
        <source>the object that begins at line {line}, column {column}</source>
        <translation>el objeto que empieza en la línea {line}, columna {column}</translation>
    </message>
    <message>
        <source>the array that begins at line {line}, column {column}</source>
        <translation>la lista que empieza en la línea {line}, columna {column}</translation>
    </message>
    <message>
        <source>the text ends inside {container}: &apos;{close}&apos; is missing</source>
        <translation>el texto acaba en {container}: falta &apos;{close}&apos;</translation>
    </message>
    <message>
        <source>a JSON value</source>
        <translation>un valor JSON</translation>
    </message>
    <message>
        <source>expected &apos;{word}&apos; here</source>
        <translation>aquí se esperaba &apos;{word}&apos;</translation>
    </message>
    <message>
        <source>expected &apos;,&apos; or &apos;{close}&apos; in {container}, found {found}</source>
        <translation>se esperaba &apos;,&apos; o &apos;{close}&apos; en {container} y hay {found}</translation>
    </message>
    <message>
        <source>a key in double quotes</source>
        <translation>una clave entre comillas dobles</translation>
    </message>
    <message>
        <source>expected &apos;:&apos; after the key &quot;{key}&quot;, found {found}</source>
        <translation>se esperaba &apos;:&apos; tras la clave &quot;{key}&quot; y hay {found}</translation>
    </message>
    <message>
        <source>duplicate key &quot;{key}&quot; in {container}</source>
        <translation>clave repetida &quot;{key}&quot; en {container}</translation>
    </message>
    <message>
        <source>the string that begins here is not closed: &apos;&quot;&apos; is missing</source>
        <translation>la cadena que empieza aquí no se cierra: falta &apos;&quot;&apos;</translation>
    </message>
    <message>
        <source>a string must not hold {found}</source>
        <translation>una cadena no puede contener {found}</translation>
    </message>
    <message>
        <source>unknown escape in a string; write \\ for a backslash</source>
        <translation>secuencia de escape desconocida en una cadena; escribe \\ para una barra invertida</translation>
    </message>
    <message>
        <source>half a surrogate pair in a string</source>
        <translation>medio par sustituto en una cadena</translation>
    </message>
    <message>
        <source>malformed number</source>
        <translation>número mal escrito</translation>
    </message>
    <message>
        <source>a number must not begin with 0</source>
        <translation>un número no puede empezar por 0</translation>
    </message>
    <message>
        <source>the number is out of range</source>
        <translation>el número es demasiado grande</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>el archivo está vacío</translation>
    </message>
    <message>
        <source>this is a binary file (it holds a zero byte), not text</source>
        <translation>esto es un archivo binario (contiene un byte cero), no un texto</translation>
    </message>
    <message>
        <source>not UTF-8: byte {byte}; save the file as UTF-8</source>
        <translation>no es UTF-8: byte {byte}; guarda el archivo como UTF-8</translation>
    </message>
    <message>
        <source>nested more than {most} levels deep</source>
        <translation>anidado en más de {most} niveles</translation>
    </message>
    <message>
        <source>no such file or folder</source>
        <translation>no existe ese archivo o carpeta</translation>
    </message>
    <message>
        <source>{what}: {why}</source>
        <translation>{what}: {why}</translation>
    </message>
    <message>
        <source>&quot;{name}&quot; cannot name a machine, and so a node: {why}</source>
        <translation>&quot;{name}&quot; no puede ser el nombre de una máquina, y por tanto de un nodo: {why}</translation>
    </message>
    <message>
        <source>there is a machine called {machine} already</source>
        <translation>ya hay una máquina llamada {machine}</translation>
    </message>
    <message>
        <source>a machine needs CPU and memory</source>
        <translation>una máquina necesita CPU y memoria</translation>
    </message>
    <message>
        <source>{machine} cannot be removed: it holds the last voter of etcd</source>
        <translation>no se puede quitar {machine}: tiene el último miembro de etcd con voto</translation>
    </message>
    <message>
        <source>{machine} cannot be removed: the cluster needs its {what}</source>
        <translation>no se puede quitar {machine}: el clúster necesita su {what}</translation>
    </message>
    <message>
        <source>{machine} is off already</source>
        <translation>{machine} ya está apagada</translation>
    </message>
    <message>
        <source>{machine} is on already</source>
        <translation>{machine} ya está encendida</translation>
    </message>
    <message>
        <source>the {what} of {machine} does not run</source>
        <translation>el {what} de {machine} no está en marcha</translation>
    </message>
    <message>
        <source>{machine} has no power</source>
        <translation>{machine} no tiene corriente</translation>
    </message>
    <message>
        <source>the {what} of {machine} runs already</source>
        <translation>el {what} de {machine} ya está en marcha</translation>
    </message>
    <message>
        <source>a restore is running: it starts the {what} itself</source>
        <translation>hay una restauración en curso: ella misma arranca el {what}</translation>
    </message>
    <message>
        <source>a cut needs machines on both sides</source>
        <translation>un corte necesita máquinas en ambos lados</translation>
    </message>
    <message>
        <source>{machine} cannot be on both sides</source>
        <translation>{machine} no puede estar en ambos lados</translation>
    </message>
    <message>
        <source>the network is cut there already</source>
        <translation>la red ya está cortada ahí</translation>
    </message>
    <message>
        <source>a restore is running already</source>
        <translation>ya hay una restauración en curso</translation>
    </message>
    <message>
        <source>there is no snapshot {number}</source>
        <translation>no hay ningún snapshot {number}</translation>
    </message>
    <message>
        <source>there is no machine called {machine}</source>
        <translation>no hay ninguna máquina llamada {machine}</translation>
    </message>
    <message>
        <source>{machine} has no {what}</source>
        <translation>{machine} no tiene {what}</translation>
    </message>
    <message>
        <source>the cable of {machine} is plugged already</source>
        <translation>el cable de {machine} ya está conectado</translation>
    </message>
    <message>
        <source>the cable of {machine} is out already</source>
        <translation>el cable de {machine} ya está quitado</translation>
    </message>
    <message>
        <source>there is no setting called {setting}</source>
        <translation>no hay ningún ajuste llamado {setting}</translation>
    </message>
    <message>
        <source>{setting} must lie between {least} and {most} {unit}</source>
        <translation>{setting} debe estar entre {least} y {most} {unit}</translation>
    </message>
    <message>
        <source>{machine} has no power: there is nothing to disturb</source>
        <translation>{machine} no tiene corriente: no hay nada que perturbar</translation>
    </message>
    <message>
        <source>the amount of {fault} lies between {least} and {most} {unit}</source>
        <translation>la cantidad de {fault} va de {least} a {most} {unit}</translation>
    </message>
    <message>
        <source>it is so already: {fault}</source>
        <translation>ya es así: {fault}</translation>
    </message>
    <message>
        <source>{machine} has no etcd member: nothing of the cluster is on its disk</source>
        <translation>{machine} no tiene miembro de etcd: en su disco no hay nada del clúster</translation>
    </message>
    <message>
        <source>etcd&apos;s log on {machine} is empty</source>
        <translation>el log de etcd en {machine} está vacío</translation>
    </message>
    <message>
        <source>no other member holds the data: only a restore from a snapshot brings it back</source>
        <translation>ningún otro miembro tiene los datos: solo los recupera una restauración desde un snapshot</translation>
    </message>
    <message>
        <source>the network is not cut there</source>
        <translation>la red no está cortada ahí</translation>
    </message>
    <message>
        <source>the pod {pod} has no running container called {container}</source>
        <translation>el pod {pod} no tiene en marcha ningún contenedor llamado {container}</translation>
    </message>
    <message>
        <source>no machine runs a pod called {pod}</source>
        <translation>ninguna máquina ejecuta un pod llamado {pod}</translation>
    </message>
    <message>
        <source>the client&apos;s machine has no power: nobody can ask the cluster anything</source>
        <translation>la máquina del cliente no tiene corriente: nadie puede pedir nada al clúster</translation>
    </message>
    <message>
        <source>the object to apply lacks apiVersion, kind or metadata</source>
        <translation>al objeto que se quiere aplicar le falta apiVersion, kind o metadata</translation>
    </message>
    <message>
        <source>spec.replicas: {pods} pods are more than a model holds (at most {most})</source>
        <translation>spec.replicas: {pods} pods son más de los que caben en un modelo (como mucho {most})</translation>
    </message>
    <message>
        <source>there is no kind of object called that: {what}</source>
        <translation>no hay ninguna clase de objeto con ese nombre: {what}</translation>
    </message>
    <message>
        <source>journal</source>
        <translation>diario</translation>
    </message>
    <message>
        <source>branch {value}</source>
        <translation>rama {value}</translation>
    </message>
    <message>
        <source>number or atNs is missing</source>
        <translation>falta number o atNs</translation>
    </message>
    <message>
        <source>topology is not a list of machines</source>
        <translation>topology no es una lista de máquinas</translation>
    </message>
    <message>
        <source>topology</source>
        <translation>topología</translation>
    </message>
    <message>
        <source>machine {value}</source>
        <translation>máquina {value}</translation>
    </message>
    <message>
        <source>&quot;{name}&quot; cannot name a machine: {why}</source>
        <translation>&quot;{name}&quot; no puede ser el nombre de una máquina: {why}</translation>
    </message>
    <message>
        <source>there are two machines called {machine}</source>
        <translation>hay dos máquinas llamadas {machine}</translation>
    </message>
    <message>
        <source>topology: there is no control-plane machine</source>
        <translation>topología: no hay ninguna máquina de control plane</translation>
    </message>
    <message>
        <source>topology: there is no client machine</source>
        <translation>topología: no hay ninguna máquina cliente</translation>
    </message>
    <message>
        <source>branches is not a list of branches</source>
        <translation>branches no es una lista de ramas</translation>
    </message>
    <message>
        <source>it is of format {version}, and this program reads up to {most}: open it with a newer Maqueta</source>
        <translation>es del formato {version} y este programa lee hasta el {most}: ábrelo con una Maqueta más reciente</translation>
    </message>
    <message>
        <source>seed is not a whole number from 0</source>
        <translation>seed no es un número entero desde 0</translation>
    </message>
    <message>
        <source>settings is not an object</source>
        <translation>settings no es un objeto</translation>
    </message>
    <message>
        <source>settings: {name} is not a number</source>
        <translation>settings: {name} no es un número</translation>
    </message>
    <message>
        <source>layout is not an object</source>
        <translation>layout no es un objeto</translation>
    </message>
    <message>
        <source>layout: {name} is not a point</source>
        <translation>layout: {name} no es un punto</translation>
    </message>
    <message>
        <source>cannot write</source>
        <translation>no se puede escribir</translation>
    </message>
    <message>
        <source>cannot read</source>
        <translation>no se puede leer</translation>
    </message>
    <message>
        <source>cannot read it to its end</source>
        <translation>no se puede leer hasta el final</translation>
    </message>
    <message>
        <source>cannot replace it</source>
        <translation>no se puede reemplazar</translation>
    </message>
    <message>
        <source>the snapshot&apos;s header</source>
        <translation>la cabecera del snapshot</translation>
    </message>
    <message>
        <source>clusterId or hash is not 16 hexadecimal digits</source>
        <translation>clusterId o hash no son 16 cifras hexadecimales</translation>
    </message>
    <message>
        <source>is not a snapshot</source>
        <translation>no es un snapshot</translation>
    </message>
    <message>
        <source>is a snapshot of format {version}; this version reads format {known}</source>
        <translation>es un snapshot del formato {version}; esta versión lee el formato {known}</translation>
    </message>
    <message>
        <source>is cut off</source>
        <translation>está cortado</translation>
    </message>
    <message>
        <source>is damaged: its content does not match its checksum</source>
        <translation>está dañado: su contenido no coincide con su suma de comprobación</translation>
    </message>
    <message>
        <source>is damaged: its keys cannot be read</source>
        <translation>está dañado: no se pueden leer sus claves</translation>
    </message>
    <message>
        <source>is damaged: its keys do not have the hash that it names</source>
        <translation>está dañado: sus claves no tienen el hash que indica</translation>
    </message>
    <message>
        <source>main is the trunk of the tree and stays</source>
        <translation>main es el tronco del árbol y se queda</translation>
    </message>
    <message>
        <source>switch to another branch first</source>
        <translation>cambia primero a otra rama</translation>
    </message>
    <message>
        <source>{branch} grew out of it</source>
        <translation>de ella salió {branch}</translation>
    </message>
    <message>
        <source>cannot read the folder</source>
        <translation>no se puede leer la carpeta</translation>
    </message>
    <message>
        <source>manifest without {name}</source>
        <translation>manifiesto sin {name}</translation>
    </message>
    <message>
        <source>{name} must be a string, not {found}; write it in quotes</source>
        <translation>{name} debe ser una cadena, no {found}; escríbelo entre comillas</translation>
    </message>
    <message>
        <source>a manifest must be a map with apiVersion, kind and metadata</source>
        <translation>un manifiesto debe ser un mapa con apiVersion, kind y metadata</translation>
    </message>
    <message>
        <source>metadata must be a map</source>
        <translation>metadata debe ser un mapa</translation>
    </message>
    <message>
        <source>manifest without metadata.name: cannot use generateName with apply</source>
        <translation>manifiesto sin metadata.name: generateName no se puede usar con apply</translation>
    </message>
    <message>
        <source>metadata.namespace must be a string; write it in quotes</source>
        <translation>metadata.namespace debe ser una cadena; escríbelo entre comillas</translation>
    </message>
    <message>
        <source>the items of a list must be a list</source>
        <translation>los items de una lista deben ser una lista</translation>
    </message>
    <message>
        <source>no .yaml, .yml or .json file in this folder</source>
        <translation>no hay ningún archivo .yaml, .yml o .json en esta carpeta</translation>
    </message>
    <message>
        <source>no manifest found</source>
        <translation>no se encuentra ningún manifiesto</translation>
    </message>
    <message>
        <source>larger than 256 MiB</source>
        <translation>mayor de 256 MiB</translation>
    </message>
    <message>
        <source>the compressed text is damaged or cut off</source>
        <translation>el texto comprimido está dañado o cortado</translation>
    </message>
    <message>
        <source>this is a folder</source>
        <translation>esto es una carpeta</translation>
    </message>
    <message>
        <source>cannot open</source>
        <translation>no se puede abrir</translation>
    </message>
    <message>
        <source>this looks like a template that was not rendered</source>
        <translation>parece una plantilla sin procesar</translation>
    </message>
    <message>
        <source>indent with spaces, not with tabs</source>
        <translation>sangra con espacios, no con tabuladores</translation>
    </message>
    <message>
        <source>{what}; {hint}</source>
        <translation>{what}; {hint}</translation>
    </message>
    <message>
        <source>not enough memory to read the file</source>
        <translation>no hay memoria suficiente para leer el archivo</translation>
    </message>
    <message>
        <source>the text ends too early: {what}</source>
        <translation>el texto acaba demasiado pronto: {what}</translation>
    </message>
    <message>
        <source>{what}, {context} that begins at line {line}, column {column}</source>
        <translation>{what}, {context} que empieza en la línea {line}, columna {column}</translation>
    </message>
    <message>
        <source>{what}, {context}</source>
        <translation>{what}, {context}</translation>
    </message>
    <message>
        <source>duplicate key &quot;{key}&quot; in the map that begins at line {line}, column {column}</source>
        <translation>clave repetida &quot;{key}&quot; en el mapa que empieza en la línea {line}, columna {column}</translation>
    </message>
    <message>
        <source>expected a map here, such as &quot;kind: Pod&quot;</source>
        <translation>aquí se esperaba un mapa, como &quot;kind: Pod&quot;</translation>
    </message>
    <message>
        <source>a key must be a single value, not a list or a map</source>
        <translation>una clave debe ser un solo valor, no una lista ni un mapa</translation>
    </message>
    <message>
        <source>the alias *{name} names no anchor before it</source>
        <translation>el alias *{name} no nombra ningún ancla anterior</translation>
    </message>
    <message>
        <source>the alias *{name} stands inside its own anchor</source>
        <translation>el alias *{name} está dentro de su propia ancla</translation>
    </message>
    <message>
        <source>nested more than {most} levels deep with what the alias brings in</source>
        <translation>anidado en más de {most} niveles con lo que trae el alias</translation>
    </message>
    <message>
        <source>aliases unfold to far more than the text holds (an alias bomb?)</source>
        <translation>los alias se despliegan en mucho más de lo que contiene el texto (¿una bomba de alias?)</translation>
    </message>
    <message>
        <source>a merge key (&lt;&lt;) needs a map, or a list of maps, as its value</source>
        <translation>una clave de fusión (&lt;&lt;) necesita un mapa, o una lista de mapas, como valor</translation>
    </message>
    <message>
        <source>!!binary must be followed by base64 data</source>
        <translation>tras !!binary deben venir datos en base64</translation>
    </message>
    <message>
        <source>!!binary data that is not UTF-8 text has no form in JSON</source>
        <translation>datos !!binary que no son texto UTF-8 no tienen forma en JSON</translation>
    </message>
    <message>
        <source>the number {number} has no form in JSON</source>
        <translation>el número {number} no tiene forma en JSON</translation>
    </message>
    <message>
        <source>cannot read &apos;{text}&apos; as !!{tag}</source>
        <translation>no se puede leer &apos;{text}&apos; como !!{tag}</translation>
    </message>
    <message>
        <source>a key must not be null; write it in quotes</source>
        <translation>una clave no puede ser null; escríbela entre comillas</translation>
    </message>
    <message>
        <source>block sequence entries are not allowed in this context</source>
        <translation>aquí no se admiten elementos de una lista con guiones</translation>
    </message>
    <message>
        <source>control characters are not allowed</source>
        <translation>no se admiten caracteres de control</translation>
    </message>
    <message>
        <source>could not find expected &apos;:&apos;</source>
        <translation>falta el &apos;:&apos; que se esperaba</translation>
    </message>
    <message>
        <source>could not find expected directive name</source>
        <translation>falta el nombre de la directiva</translation>
    </message>
    <message>
        <source>did not find URI escaped octet</source>
        <translation>falta un octeto escapado de la URI</translation>
    </message>
    <message>
        <source>did not find expected &apos;!&apos;</source>
        <translation>falta el &apos;!&apos; que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected &apos;,&apos; or &apos;]&apos;</source>
        <translation>falta &apos;,&apos; o &apos;]&apos;</translation>
    </message>
    <message>
        <source>did not find expected &apos;,&apos; or &apos;}&apos;</source>
        <translation>falta &apos;,&apos; o &apos;}&apos;</translation>
    </message>
    <message>
        <source>did not find expected &apos;-&apos; indicator</source>
        <translation>falta el guion &apos;-&apos; que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected &lt;document start&gt;</source>
        <translation>falta el comienzo de documento que se esperaba (---)</translation>
    </message>
    <message>
        <source>did not find expected &lt;stream-start&gt;</source>
        <translation>falta el comienzo del texto</translation>
    </message>
    <message>
        <source>did not find expected alphabetic or numeric character</source>
        <translation>falta la letra o cifra que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected comment or line break</source>
        <translation>falta el comentario o el salto de línea que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected digit or &apos;.&apos; character</source>
        <translation>falta la cifra o el &apos;.&apos; que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected hexdecimal number</source>
        <translation>falta el número hexadecimal que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected key</source>
        <translation>falta la clave que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected node content</source>
        <translation>falta el valor que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected tag URI</source>
        <translation>falta la URI de la etiqueta</translation>
    </message>
    <message>
        <source>did not find expected version number</source>
        <translation>falta el número de versión</translation>
    </message>
    <message>
        <source>did not find expected whitespace</source>
        <translation>falta el espacio que se esperaba</translation>
    </message>
    <message>
        <source>did not find expected whitespace or line break</source>
        <translation>falta el espacio o el salto de línea que se esperaba</translation>
    </message>
    <message>
        <source>did not find the expected &apos;&gt;&apos;</source>
        <translation>falta el &apos;&gt;&apos; que se esperaba</translation>
    </message>
    <message>
        <source>found a tab character that violates indentation</source>
        <translation>hay un tabulador que rompe la sangría</translation>
    </message>
    <message>
        <source>found a tab character where an indentation space is expected</source>
        <translation>hay un tabulador donde se espera un espacio de sangría</translation>
    </message>
    <message>
        <source>found an incorrect leading UTF-8 octet</source>
        <translation>hay un primer octeto UTF-8 incorrecto</translation>
    </message>
    <message>
        <source>found an incorrect trailing UTF-8 octet</source>
        <translation>hay un octeto UTF-8 de continuación incorrecto</translation>
    </message>
    <message>
        <source>found an indentation indicator equal to 0</source>
        <translation>hay un indicador de sangría igual a 0</translation>
    </message>
    <message>
        <source>found character that cannot start any token</source>
        <translation>hay un carácter con el que no puede empezar nada</translation>
    </message>
    <message>
        <source>found duplicate %TAG directive</source>
        <translation>hay una directiva %TAG repetida</translation>
    </message>
    <message>
        <source>found duplicate %YAML directive</source>
        <translation>hay una directiva %YAML repetida</translation>
    </message>
    <message>
        <source>found extremely long version number</source>
        <translation>hay un número de versión larguísimo</translation>
    </message>
    <message>
        <source>found incompatible YAML document</source>
        <translation>hay un documento YAML incompatible</translation>
    </message>
    <message>
        <source>found invalid Unicode character escape code</source>
        <translation>hay un código Unicode no válido</translation>
    </message>
    <message>
        <source>found undefined tag handle</source>
        <translation>hay una etiqueta no definida</translation>
    </message>
    <message>
        <source>found unexpected &apos;:&apos;</source>
        <translation>hay un &apos;:&apos; inesperado</translation>
    </message>
    <message>
        <source>found unexpected document indicator</source>
        <translation>hay un indicador de documento inesperado</translation>
    </message>
    <message>
        <source>found unexpected end of stream</source>
        <translation>el texto acaba inesperadamente</translation>
    </message>
    <message>
        <source>found unexpected non-alphabetical character</source>
        <translation>hay un carácter inesperado que no es una letra</translation>
    </message>
    <message>
        <source>found unknown directive name</source>
        <translation>hay una directiva desconocida</translation>
    </message>
    <message>
        <source>found unknown escape character</source>
        <translation>hay un carácter de escape desconocido</translation>
    </message>
    <message>
        <source>incomplete UTF-8 octet sequence</source>
        <translation>secuencia UTF-8 incompleta</translation>
    </message>
    <message>
        <source>input error</source>
        <translation>error de lectura</translation>
    </message>
    <message>
        <source>invalid Unicode character</source>
        <translation>carácter Unicode no válido</translation>
    </message>
    <message>
        <source>invalid leading UTF-8 octet</source>
        <translation>primer octeto UTF-8 no válido</translation>
    </message>
    <message>
        <source>invalid length of a UTF-8 sequence</source>
        <translation>longitud no válida de una secuencia UTF-8</translation>
    </message>
    <message>
        <source>invalid trailing UTF-8 octet</source>
        <translation>octeto UTF-8 de continuación no válido</translation>
    </message>
    <message>
        <source>mapping keys are not allowed in this context</source>
        <translation>aquí no se admiten claves de un mapa</translation>
    </message>
    <message>
        <source>mapping values are not allowed in this context</source>
        <translation>aquí no se admiten valores de un mapa</translation>
    </message>
    <message>
        <source>while parsing a %TAG directive</source>
        <translation>al leer una directiva %TAG</translation>
    </message>
    <message>
        <source>while parsing a block collection</source>
        <translation>al leer una lista</translation>
    </message>
    <message>
        <source>while parsing a block mapping</source>
        <translation>al leer un mapa</translation>
    </message>
    <message>
        <source>while parsing a block node</source>
        <translation>al leer un valor</translation>
    </message>
    <message>
        <source>while parsing a flow mapping</source>
        <translation>al leer un mapa entre llaves</translation>
    </message>
    <message>
        <source>while parsing a flow node</source>
        <translation>al leer un valor entre llaves o corchetes</translation>
    </message>
    <message>
        <source>while parsing a flow sequence</source>
        <translation>al leer una lista entre corchetes</translation>
    </message>
    <message>
        <source>while parsing a node</source>
        <translation>al leer un valor</translation>
    </message>
    <message>
        <source>while parsing a quoted scalar</source>
        <translation>al leer un texto entre comillas</translation>
    </message>
    <message>
        <source>while parsing a tag</source>
        <translation>al leer una etiqueta</translation>
    </message>
    <message>
        <source>while parsing a tag directive</source>
        <translation>al leer una directiva de etiqueta</translation>
    </message>
    <message>
        <source>while scanning a %TAG directive</source>
        <translation>al leer una directiva %TAG</translation>
    </message>
    <message>
        <source>while scanning a %YAML directive</source>
        <translation>al leer una directiva %YAML</translation>
    </message>
    <message>
        <source>while scanning a block scalar</source>
        <translation>al leer un texto en bloque</translation>
    </message>
    <message>
        <source>while scanning a directive</source>
        <translation>al leer una directiva</translation>
    </message>
    <message>
        <source>while scanning a plain scalar</source>
        <translation>al leer un texto sin comillas</translation>
    </message>
    <message>
        <source>while scanning a quoted scalar</source>
        <translation>al leer un texto entre comillas</translation>
    </message>
    <message>
        <source>while scanning a simple key</source>
        <translation>al leer una clave</translation>
    </message>
    <message>
        <source>while scanning a tag</source>
        <translation>al leer una etiqueta</translation>
    </message>
    <message>
        <source>while scanning a tag directive</source>
        <translation>al leer una directiva de etiqueta</translation>
    </message>
    <message>
        <source>while scanning an alias</source>
        <translation>al leer un alias</translation>
    </message>
    <message>
        <source>while scanning an anchor</source>
        <translation>al leer un ancla</translation>
    </message>
    <message>
        <source>while scanning for the next token</source>
        <translation>al buscar lo que sigue</translation>
    </message>
    <message>
        <source>there is no field called &quot;{name}&quot;</source>
        <translation>no hay ningún campo llamado &quot;{name}&quot;</translation>
    </message>
    <message>
        <source>No such file or directory</source>
        <translation>no existe ese archivo o carpeta</translation>
    </message>
    <message>
        <source>Permission denied</source>
        <translation>permiso denegado</translation>
    </message>
    <message>
        <source>Is a directory</source>
        <translation>es una carpeta</translation>
    </message>
    <message>
        <source>Not a directory</source>
        <translation>una parte de la ruta no es una carpeta</translation>
    </message>
    <message>
        <source>this computer ran out of memory</source>
        <translation>este equipo se ha quedado sin memoria</translation>
    </message>
    <message>
        <source>{name} can have at most {most} entries</source>
        <translation>{name} puede tener como máximo {most} entradas</translation>
    </message>
    <message>
        <source>a cluster can have {most} machines, and {others} of them other than workers</source>
        <translation>un clúster puede tener {most} máquinas, y {others} de ellas que no sean workers</translation>
    </message>
    <message>
        <source>No space left on device</source>
        <translation>el disco está lleno</translation>
    </message>
    <message>
        <source>Read-only file system</source>
        <translation>el disco es de solo lectura</translation>
    </message>
    <message>
        <source>Input/output error</source>
        <translation>el disco falla</translation>
    </message>
    <message>
        <source>no etcd member answers: nothing can be saved</source>
        <translation>ningún miembro de etcd responde: no se puede guardar nada</translation>
    </message>
    <message>
        <source>no etcd member that has the data answers on {machine}</source>
        <translation>en {machine} no responde ningún miembro de etcd que tenga los datos</translation>
    </message>
    <message>
        <source>etcd has no leader that could hand over</source>
        <translation>etcd no tiene ningún líder que pueda ceder el liderazgo</translation>
    </message>
    <message>
        <source>the member of {machine} leads already</source>
        <translation>el miembro de {machine} ya es el líder</translation>
    </message>
    <message>
        <source>the member of {machine} is a learner: it cannot lead</source>
        <translation>el miembro de {machine} es un learner: no puede ser líder</translation>
    </message>
    <message>
        <source>the member of {machine} is not part of the cluster</source>
        <translation>el miembro de {machine} no forma parte del clúster</translation>
    </message>
    <message>
        <source>is a snapshot of another etcd cluster: {other}, while this one is {own}. etcd would restore it all the same; here it is loaded only on purpose (anyCluster)</source>
        <translation>es un snapshot de otro clúster de etcd: {other}, y este es {own}. etcd lo restauraría de todos modos; aquí solo se carga a propósito (anyCluster)</translation>
    </message>
    <message>
        <source>is too large: it has more than {most} bytes</source>
        <translation>es demasiado grande: tiene más de {most} bytes</translation>
    </message>
    <message>
        <source>it is too large: the limits are 64 MiB and a million values</source>
        <translation>es demasiado grande: los límites son 64 MiB y un millón de valores</translation>
    </message>
    <message>
        <source>links and hidden folders are not searched</source>
        <translation>no se busca en enlaces ni en carpetas ocultas</translation>
    </message>
    <message>
        <source>the archive needs a password: unpack it first</source>
        <translation>el archivo comprimido pide una contraseña: descomprímelo antes</translation>
    </message>
    <message>
        <source>the archive is damaged, so files may be missing</source>
        <translation>el archivo comprimido está dañado, así que pueden faltar archivos</translation>
    </message>
    <message>
        <source>the archive holds too much: open it by itself, or unpack it</source>
        <translation>el archivo comprimido contiene demasiado: ábrelo por separado o descomprímelo</translation>
    </message>
    <message>
        <source>this kind of archive cannot be read: unpack it first</source>
        <translation>este tipo de archivo comprimido no se puede leer: descomprímelo antes</translation>
    </message>
    <message>
        <source>it is not a Maqueta submission</source>
        <translation>no es una entrega de Maqueta</translation>
    </message>
    <message>
        <source>there is no submission in it</source>
        <translation>no contiene ninguna entrega</translation>
    </message>
    <message>
        <source>its replay takes more than {most} s</source>
        <translation>repetir sus acciones lleva más de {most} s</translation>
    </message>
    <message>
        <source>its replay needs more than {most} MiB of memory</source>
        <translation>repetir sus acciones necesita más de {most} MiB de memoria</translation>
    </message>
    <message>
        <source>this link leaves the chart, and could copy a file of your computer: remove it, or put a copy in its place</source>
        <translation>este enlace sale del chart y podría copiar un archivo de tu equipo: quítalo o pon una copia en su lugar</translation>
    </message>
    <message>
        <source>this link leaves the folder: check what it brings before you share the simulation</source>
        <translation>este enlace sale de la carpeta: revisa lo que trae antes de compartir la simulación</translation>
    </message>
    <message>
        <source>is not a file on a disk</source>
        <translation>no es un archivo de un disco</translation>
    </message>
    <message>
        <source>{name} is not base64</source>
        <translation>{name} no es base64</translation>
    </message>
    <message>
        <source>revision {revision} cannot be raised by {bump}, only by 0 to {most}</source>
        <translation>la revisión {revision} no se puede subir en {bump}, solo en 0 a {most}</translation>
    </message>
    <message>
        <source>nothing is broken</source>
        <translation>no hay nada roto</translation>
    </message>
    <message>
        <source>etcd runs on the control-plane machines of this cluster: machines of its own are chosen when a cluster is new</source>
        <translation>En este clúster etcd está en las máquinas del control plane: las suyas propias se eligen al crear un clúster</translation>
    </message>
    <message>
        <source>{machine} cannot be removed: it has the last API server</source>
        <translation>{machine} no se puede quitar: tiene el último API server</translation>
    </message>
    <message>
        <source>{machine} is leaving already</source>
        <translation>{machine} ya está saliendo</translation>
    </message>
    <message>
        <source>etcd has no quorum to let {machine} go: {answering} of {voters} members answer, {needed} are needed. Cut its power, or take it away by force</source>
        <translation>etcd no tiene quórum para dejar salir a {machine}: responden {answering} de {voters} miembros y hacen falta {needed}. Córtele la corriente o quítela por la fuerza</translation>
    </message>
    <message>
        <source>etcd has no leader at this moment that could let {machine} go</source>
        <translation>etcd no tiene en este momento un líder que pueda dejar salir a {machine}</translation>
    </message>
    <message>
        <source>etcd does not let {machine} go: {left} of the other {rest} members would answer, and {majority} are needed</source>
        <translation>etcd no deja salir a {machine}: responderían {left} de los otros {rest} miembros y hacen falta {majority}</translation>
    </message>
    <message>
        <source>this picture is cut off</source>
        <translation>esta imagen está cortada</translation>
    </message>
    <message>
        <source>cannot start it</source>
        <translation>no se puede arrancar</translation>
    </message>
    <message>
        <source>this is a Helm chart, and helm is not installed: install it (helm.sh/docs/intro/install), or apply what &quot;helm template&quot; prints elsewhere</source>
        <translation>esto es un chart de Helm, y helm no está instalado: instálalo (helm.sh/docs/intro/install) o aplica lo que «helm template» escriba en otro sitio</translation>
    </message>
    <message>
        <source>this is a kustomization, and kubectl is not installed: install it (kubernetes.io/docs/tasks/tools), or apply what &quot;kubectl kustomize&quot; prints elsewhere</source>
        <translation>esto es una kustomization, y kubectl no está instalado: instálalo (kubernetes.io/docs/tasks/tools) o aplica lo que «kubectl kustomize» escriba en otro sitio</translation>
    </message>
    <message>
        <source>{program} did not end within {seconds} s and was stopped</source>
        <translation>{program} no terminó en {seconds} s y fue detenido</translation>
    </message>
    <message>
        <source>{program} printed more than 256 MiB</source>
        <translation>{program} escribió más de 256 MiB</translation>
    </message>
    <message>
        <source>{program} was stopped</source>
        <translation>{program} fue detenido</translation>
    </message>
    <message>
        <source>{program} failed with exit status {status}</source>
        <translation>{program} falló con el estado de salida {status}</translation>
    </message>
    <message>
        <source>{program} failed: {said}</source>
        <translation>{program} falló: {said}</translation>
    </message>
    <message>
        <source>the picture would be too large</source>
        <translation>la imagen sería demasiado grande</translation>
    </message>
    <message>
        <source>duplicate key &quot;{key}&quot;: the last one counts</source>
        <translation>clave repetida «{key}»: cuenta la última</translation>
    </message>
    <message>
        <source>there are more warnings: the first {most} are shown</source>
        <translation>hay más avisos: se muestran los primeros {most}</translation>
    </message>
    <message>
        <source>{name} is &quot;{given}&quot;, and can be: {known}</source>
        <translation>{name} es «{given}», y puede ser: {known}</translation>
    </message>
    <message>
        <source>{name} is empty</source>
        <translation>{name} está vacío</translation>
    </message>
    <message>
        <source>it is a folder</source>
        <translation>es una carpeta</translation>
    </message>
    <message>
        <source>it is read-only</source>
        <translation>es de solo lectura</translation>
    </message>
    <message>
        <source>cannot make a file beside it</source>
        <translation>no se puede crear un archivo a su lado</translation>
    </message>
    <message>
        <source>a Helm chart below the folder is passed over: name it itself, and helm template builds it</source>
        <translation>hay un chart de Helm más abajo en la carpeta y se pasa por alto: nómbralo a él y helm template lo construye</translation>
    </message>
    <message>
        <source>a kustomization below the folder is passed over: name it itself, and kubectl kustomize builds it</source>
        <translation>hay una kustomization más abajo en la carpeta y se pasa por alto: nómbrala a ella y kubectl kustomize la construye</translation>
    </message>
    <message>
        <source>the saved state of a branch is damaged</source>
        <translation>el estado guardado de una rama está dañado</translation>
    </message>
    <message>
        <source>has more than {most} objects</source>
        <translation>tiene más de {most} objetos</translation>
    </message>
    <message>
        <source>name either a pod or a workload</source>
        <translation>nombra un pod o una carga de trabajo</translation>
    </message>
    <message>
        <source>no machine runs a pod of {workload}</source>
        <translation>ninguna máquina ejecuta un pod de {workload}</translation>
    </message>
    <message>
        <source>no running container is called {container}</source>
        <translation>ningún contenedor en marcha se llama {container}</translation>
    </message>
    <message>
        <source>visitors cannot go to &quot;{where}&quot;: write service/NAMESPACE/NAME, ingress/HOST/PATH or name/NAME</source>
        <translation>los visitantes no pueden ir a «{where}»: escribe service/NAMESPACE/NOMBRE, ingress/HOST/RUTA o name/NOMBRE</translation>
    </message>
    <message>
        <source>there are no visitors called {name}</source>
        <translation>no hay visitantes llamados {name}</translation>
    </message>
    <message>
        <source>cannot make a certificate: {why}</source>
        <translation>no se puede crear un certificado: {why}</translation>
    </message>
    <message>
        <source>cannot make a folder</source>
        <translation>no se puede crear una carpeta</translation>
    </message>
    <message>
        <source>it belongs to somebody else</source>
        <translation>pertenece a otra persona</translation>
    </message>
    <message>
        <source>it was not written by Maqueta, so it is not replaced</source>
        <translation>no lo escribió Maqueta, así que no se reemplaza</translation>
    </message>
    <message>
        <source>port {port} is taken by another program</source>
        <translation>otro programa ocupa el puerto {port}</translation>
    </message>
    <message>
        <source>cannot listen on port {port}</source>
        <translation>no se puede escuchar en el puerto {port}</translation>
    </message>
    <message>
        <source>there is no home folder: HOME is not set</source>
        <translation>no hay carpeta personal: HOME no está definida</translation>
    </message>
    <message>
        <source>cannot remove</source>
        <translation>no se puede eliminar</translation>
    </message>
    <message>
        <source>an internal error stopped this; please report it: {what}</source>
        <translation>un error interno lo ha impedido; por favor, comunícalo: {what}</translation>
    </message>
    <message>
        <source>it is not saved, because it would not open: {why}</source>
        <translation>no se guarda, porque no se podría abrir: {why}</translation>
    </message>
    <message>
        <source>a no-break space (U+00A0) stands here, which does not count as a space: type a plain one</source>
        <translation>aquí hay un espacio de no separación (U+00A0), que no cuenta como espacio: escribe uno normal</translation>
    </message>
    <message>
        <source>this line is the fence of a Markdown code block: keep only what stands between the fences</source>
        <translation>esta línea delimita un bloque de código de Markdown: deja solo lo que hay entre los delimitadores</translation>
    </message>
    <message>
        <source>{name} has no pods of its own to expose</source>
        <translation>{name} no tiene pods propios que exponer</translation>
    </message>
    <message>
        <source>the pods of {name} have no label to select</source>
        <translation>los pods de {name} no tienen ninguna etiqueta que seleccionar</translation>
    </message>
    <message>
        <source>{name} declares no port</source>
        <translation>{name} no declara ningún puerto</translation>
    </message>
    <message>
        <source>{kind} {other} names it in {field}, and that field cannot change</source>
        <translation>{kind} {other} lo nombra en {field}, y ese campo no puede cambiar</translation>
    </message>
    <message>
        <source>{kind} {other} names it, and that cannot change</source>
        <translation>{kind} {other} lo nombra, y eso no se puede cambiar</translation>
    </message>
    <message>
        <source>everything in {name} would be deleted with it</source>
        <translation>todo lo que hay en {name} se borraría con él</translation>
    </message>
    <message>
        <source>{name} is bound, and its data would not follow</source>
        <translation>{name} está vinculado, y sus datos no lo seguirían</translation>
    </message>
    <message>
        <source>the claims of {name} carry its name, so its pods would start with empty disks</source>
        <translation>los claims de {name} llevan su nombre, así que sus pods arrancarían con discos vacíos</translation>
    </message>
    <message>
        <source>a caller puts the name {name} together from variables: write it out there first</source>
        <translation>un cliente compone el nombre {name} con variables: escríbelo antes completo allí</translation>
    </message>
    <message>
        <source>{name} cannot be renamed here</source>
        <translation>aquí no se puede cambiar el nombre de {name}</translation>
    </message>
    <message>
        <source>the name {name} is taken</source>
        <translation>el nombre {name} ya está en uso</translation>
    </message>
    <message>
        <source>{from} is wired to {to} already</source>
        <translation>{from} ya está conectado con {to}</translation>
    </message>
    <message>
        <source>{to} has no port</source>
        <translation>{to} no tiene ningún puerto</translation>
    </message>
    <message>
        <source>{from} is a name for something outside, and selects no pod</source>
        <translation>{from} es un nombre para algo externo y no selecciona ningún pod</translation>
    </message>
    <message>
        <source>{from} asks {to} already</source>
        <translation>{from} ya llama a {to}</translation>
    </message>
    <message>
        <source>{from} would ask itself without end</source>
        <translation>{from} se llamaría a sí mismo sin fin</translation>
    </message>
    <message>
        <source>{to} does not keep {from} out</source>
        <translation>{to} no impide el paso a {from}</translation>
    </message>
    <message>
        <source>The address of {to} stands {found}. Change it there.</source>
        <translation>La dirección de {to} está {found}. Cámbiala allí.</translation>
    </message>
    <message>
        <source>No field of {from} names {to}</source>
        <translation>Ningún campo de {from} nombra a {to}</translation>
    </message>
    <message>
        <source>{from} has the volume {name}, and keeps it for life</source>
        <translation>{from} tiene el volumen {name} y lo conserva de por vida</translation>
    </message>
    <message>
        <source>{from} needs a target. Point it at another workload, or delete it.</source>
        <translation>{from} necesita un destino. Dirígelo a otra carga de trabajo o bórralo.</translation>
    </message>
    <message>
        <source>An arrow joins two objects that exist</source>
        <translation>Una flecha une dos objetos que existen</translation>
    </message>
    <message>
        <source>{to} belongs to another claim</source>
        <translation>{to} pertenece a otro claim</translation>
    </message>
    <message>
        <source>{to} is smaller than what {from} asks for</source>
        <translation>{to} es menor que lo que pide {from}</translation>
    </message>
    <message>
        <source>A {kind} has no replicas to scale</source>
        <translation>Un {kind} no tiene réplicas que escalar</translation>
    </message>
    <message>
        <source>{to} has the autoscaler {name} already</source>
        <translation>{to} ya tiene el autoescalador {name}</translation>
    </message>
    <message>
        <source>{to} has the budget {name} already</source>
        <translation>{to} ya tiene el presupuesto {name}</translation>
    </message>
    <message>
        <source>{to} needs a Service before anybody can ask it</source>
        <translation>{to} necesita un Service para que alguien pueda llamarlo</translation>
    </message>
    <message>
        <source>This {kind} is in another namespace</source>
        <translation>Este {kind} está en otro namespace</translation>
    </message>
    <message>
        <source>Pods reach a volume only through a claim</source>
        <translation>Los pods solo llegan a un volumen a través de un claim</translation>
    </message>
    <message>
        <source>No field leads from this {one} to this {other}</source>
        <translation>Ningún campo lleva de este {one} a este {other}</translation>
    </message>
    <message>
        <source>an edit cannot change the {field} of an object</source>
        <translation>una edición no puede cambiar el campo {field} de un objeto</translation>
    </message>
    <message>
        <source>the edit names no object</source>
        <translation>la edición no nombra ningún objeto</translation>
    </message>
    <message>
        <source>its text has more than {most} characters</source>
        <translation>su texto tiene más de {most} caracteres</translation>
    </message>
    <message>
        <source>note {value}</source>
        <translation>nota {value}</translation>
    </message>
    <message>
        <source>another note has its id</source>
        <translation>otra nota tiene su id</translation>
    </message>
    <message>
        <source>what came back is no web page</source>
        <translation>lo que volvió no es una página web</translation>
    </message>
    <message>
        <source>the answer leads away from this port, to {address}</source>
        <translation>la respuesta lleva fuera de este puerto, a {address}</translation>
    </message>
    <message>
        <source>time has jumped to a moment without this request</source>
        <translation>el tiempo ha saltado a un momento sin esta petición</translation>
    </message>
    <message>
        <source>this port has carried as much as it may: close it, and open it again</source>
        <translation>este puerto ha llegado a su límite: ciérralo y vuelve a abrirlo</translation>
    </message>
    <message>
        <source>no answer came in time</source>
        <translation>no llegó ninguna respuesta a tiempo</translation>
    </message>
    <message>
        <source>the connection was closed without an answer</source>
        <translation>la conexión se cerró sin respuesta</translation>
    </message>
    <message>
        <source>the connection was refused</source>
        <translation>la conexión fue rechazada</translation>
    </message>
    <message>
        <source>&quot;{image}&quot; cannot name an image</source>
        <translation>&quot;{image}&quot; no puede ser el nombre de una imagen</translation>
    </message>
    <message>
        <source>the kubelet of the pod {pod} does not answer</source>
        <translation>el kubelet del pod {pod} no responde</translation>
    </message>
    <message>
        <source>too many commands run in the pod {pod}</source>
        <translation>hay demasiadas órdenes en ejecución en el pod {pod}</translation>
    </message>
    <message>
        <source>that command does not run in the pod {pod}</source>
        <translation>esa orden no se está ejecutando en el pod {pod}</translation>
    </message>
    <message>
        <source>this folder holds no lesson files</source>
        <translation>esta carpeta no contiene archivos de lecciones</translation>
    </message>
    <message>
        <source>a course has at most {most} lesson files</source>
        <translation>un curso tiene como mucho {most} archivos de lecciones</translation>
    </message>
    <message>
        <source>there is no lesson or file called {name}</source>
        <translation>no hay ninguna lección ni archivo que se llame {name}</translation>
    </message>
    <message>
        <source>there is no lesson called {name}: did you mean {meant}?</source>
        <translation>no hay ninguna lección que se llame {name}: ¿querías decir {meant}?</translation>
    </message>
    <message>
        <source>of must list 1 to {most} expectations, at most {deep} levels deep</source>
        <translation>of debe tener de 1 a {most} expectativas, con {deep} niveles como máximo</translation>
    </message>
    <message>
        <source>within and for belong to all, not to its parts</source>
        <translation>within y for van en all, no en sus partes</translation>
    </message>
    <message>
        <source>within and for of a trial are at most {most}</source>
        <translation>within y for de una prueba son de {most} como máximo</translation>
    </message>
    <message>
        <source>every does not go with not</source>
        <translation>every no se combina con not</translation>
    </message>
    <message>
        <source>write {name} as KIND/NAMESPACE/NAME or KIND/NAME</source>
        <translation>escribe {name} como TIPO/NAMESPACE/NOMBRE o TIPO/NOMBRE</translation>
    </message>
    <message>
        <source>to is no address, such as http://db:5432</source>
        <translation>to no es una dirección, como http://db:5432</translation>
    </message>
    <message>
        <source>visitors need failedAtMost or answeredAtLeast</source>
        <translation>visitors necesita failedAtMost o answeredAtLeast</translation>
    </message>
    <message>
        <source>path cannot have a filter: use an index or [*]</source>
        <translation>path no admite filtros: usa un índice o [*]</translation>
    </message>
    <message>
        <source>path is no JSONPath, such as .spec.ports[0].port</source>
        <translation>path no es un JSONPath, como .spec.ports[0].port</translation>
    </message>
    <message>
        <source>a field needs one of equals, atLeast or atMost, matches, absent and unchanged</source>
        <translation>un campo necesita uno de estos: equals, atLeast o atMost, matches, absent, unchanged</translation>
    </message>
    <message>
        <source>atLeast is more than atMost</source>
        <translation>atLeast es mayor que atMost</translation>
    </message>
    <message>
        <source>{name} is neither a number nor a quantity</source>
        <translation>{name} no es un número ni una cantidad</translation>
    </message>
    <message>
        <source>count is missing; atLeast or atMost would do, too</source>
        <translation>falta count; también sirven atLeast o atMost</translation>
    </message>
    <message>
        <source>count does not go with atLeast or atMost</source>
        <translation>count no se combina con atLeast ni con atMost</translation>
    </message>
    <message>
        <source>selector cannot be read: {why}</source>
        <translation>no se puede leer selector: {why}</translation>
    </message>
    <message>
        <source>matches is no regular expression: {why}</source>
        <translation>matches no es una expresión regular: {why}</translation>
    </message>
    <message>
        <source>not checked: {why}</source>
        <translation>sin comprobar: {why}</translation>
    </message>
    <message>
        <source>no pod of this run can stand for {pod}</source>
        <translation>ningún pod de esta ejecución puede ocupar el lugar de {pod}</translation>
    </message>
    <message>
        <source>it is of another exercise: {id}</source>
        <translation>es de otro ejercicio: {id}</translation>
    </message>
    <message>
        <source>it is of another version of this exercise: its start, goals or tools differ</source>
        <translation>es de otra versión de este ejercicio: su inicio, sus objetivos o sus herramientas son distintos</translation>
    </message>
    <message>
        <source>{id} is a lesson to watch, and has no goals</source>
        <translation>{id} es una lección para ver, y no tiene objetivos</translation>
    </message>
    <message>
        <source>a name may have 100 characters at most</source>
        <translation>un nombre puede tener 100 caracteres como máximo</translation>
    </message>
    <message>
        <source>the work goes on for more than 6 hours of the cluster&apos;s time</source>
        <translation>el trabajo dura más de 6 horas del clúster</translation>
    </message>
    <message>
        <source>the run has more than 100 million events</source>
        <translation>la ejecución tiene más de 100 millones de eventos</translation>
    </message>
    <message>
        <source>Not in this exercise: it is solved without a terminal</source>
        <translation>No en este ejercicio: se resuelve sin terminal</translation>
    </message>
    <message>
        <source>Not in this exercise: the objects stay as they are</source>
        <translation>No en este ejercicio: los objetos se quedan como están</translation>
    </message>
    <message>
        <source>Not in this exercise: the machines stay as they are</source>
        <translation>No en este ejercicio: las máquinas se quedan como están</translation>
    </message>
    <message>
        <source>Not in this exercise: faults, load and visitors stay as they are</source>
        <translation>No en este ejercicio: los fallos, la carga y los visitantes se quedan como están</translation>
    </message>
    <message>
        <source>sentence {value}</source>
        <translation>frase {value}</translation>
    </message>
    <message>
        <source>a lesson may take 6 hours at most</source>
        <translation>una lección puede durar 6 horas como máximo</translation>
    </message>
    <message>
        <source>the first sentence</source>
        <translation>la primera frase</translation>
    </message>
    <message>
        <source>the lesson&apos;s cluster does not come up</source>
        <translation>el clúster de la lección no arranca</translation>
    </message>
    <message>
        <source>its moment does not come within 30 minutes</source>
        <translation>su momento no llega en 30 minutos</translation>
    </message>
    <message>
        <source>{field} has no value</source>
        <translation>{field} no tiene valor</translation>
    </message>
    <message>
        <source>it was cancelled</source>
        <translation>se canceló</translation>
    </message>
    <message>
        <source>a question needs two to four answers, of which one is right</source>
        <translation>una pregunta necesita de dos a cuatro respuestas, y una de ellas correcta</translation>
    </message>
    <message>
        <source>this is not a lesson</source>
        <translation>esto no es una lección</translation>
    </message>
    <message>
        <source>lesson</source>
        <translation>lección</translation>
    </message>
    <message>
        <source>it has neither a sentence nor a goal</source>
        <translation>no tiene ninguna frase ni ningún objetivo</translation>
    </message>
    <message>
        <source>a goal has no &quot;within&quot;, because the student decides when the work ends</source>
        <translation>un objetivo no lleva &quot;within&quot;, porque cada estudiante decide cuándo termina</translation>
    </message>
    <message>
        <source>a goal cannot wait for a trial</source>
        <translation>un objetivo no puede esperar a una prueba</translation>
    </message>
    <message>
        <source>an exercise needs a goal</source>
        <translation>un ejercicio necesita un objetivo</translation>
    </message>
    <message>
        <source>a rule holds all the time, so it is no trial and has no &quot;for&quot;</source>
        <translation>una regla vale todo el tiempo, así que no es una prueba ni lleva &quot;for&quot;</translation>
    </message>
    <message>
        <source>{name} may have {most} entries at most</source>
        <translation>{name} puede tener {most} elementos como máximo</translation>
    </message>
    <message>
        <source>{name} is longer than 4,000 bytes</source>
        <translation>{name} tiene más de 4000 bytes</translation>
    </message>
    <message>
        <source>a lesson may have 16 MiB at most</source>
        <translation>una lección puede tener 16 MiB como máximo</translation>
    </message>
    <message>
        <source>the file is damaged: {why}</source>
        <translation>el archivo está dañado: {why}</translation>
    </message>
    <message>
        <source>another program has it open</source>
        <translation>otro programa lo tiene abierto</translation>
    </message>
    <message>
        <source>Windows does not allow this name for a file</source>
        <translation>Windows no admite este nombre para un archivo</translation>
    </message>
    <message>
        <source>A Gateway reaches a Service only through an HTTPRoute</source>
        <translation>Un Gateway solo llega a un Service a través de una HTTPRoute</translation>
    </message>
    <message>
        <source>a right is a verb and a resource, and may end with a name: &quot;get configmaps plan&quot;</source>
        <translation>un permiso es un verbo y un recurso, y puede acabar con un nombre: &quot;get configmaps plan&quot;</translation>
    </message>
    <message>
        <source>is a snapshot of a real etcd, not one of Maqueta&apos;s. It opens as a cluster of its own: maqueta import {file} --out FILE</source>
        <translation>es una instantánea de un etcd real, no de Maqueta. Se abre como un clúster aparte: maqueta import {file} --out ARCHIVO</translation>
    </message>
    <message>
        <source>no imported node is called {machine}</source>
        <translation>ningún nodo importado se llama {machine}</translation>
    </message>
    <message>
        <source>origin is damaged</source>
        <translation>el origen está dañado</translation>
    </message>
    <message>
        <source>this Node was read out of a cluster, and here no machine stands behind it. That cluster opens by: maqueta import {file} --out FILE. Where the scheduler of that cluster puts a pod is said by: maqueta explain --cluster {file} --pod POD</source>
        <translation>este Node se leyó de un clúster, y aquí no hay ninguna máquina detrás. Ese clúster se abre con: maqueta import {file} --out ARCHIVO. Dónde pone un pod el scheduler de ese clúster lo dice: maqueta explain --cluster {file} --pod POD</translation>
    </message>
    <message>
        <source>Not in this exercise yet: it starts when the introduction is over</source>
        <translation>Todavía no en este ejercicio: empieza cuando termina la introducción</translation>
    </message>
    <message>
        <source>{name} would have to be recreated, and its retention policy would delete its claims</source>
        <translation>Habría que crear {name} de nuevo, y su política de retención borraría sus claims</translation>
    </message>
    <message>
        <source>{name} cannot take a new {kind}. Drop it on the background.</source>
        <translation>{name} no admite un {kind} nuevo. Suéltalo en un sitio libre.</translation>
    </message>
    <message>
        <source>a link needs two different machines</source>
        <translation>un enlace necesita dos máquinas distintas</translation>
    </message>
    <message>
        <source>there is no such fault to repair: {fault} on {machine}</source>
        <translation>no hay tal fallo que reparar: {fault} en {machine}</translation>
    </message>
    <message>
        <source>the network is not cut: nothing to repair</source>
        <translation>la red no está cortada: no hay nada que reparar</translation>
    </message>
    <message>
        <source>action {value}</source>
        <translation>acción {value}</translation>
    </message>
    <message>
        <source>comes before the previous action</source>
        <translation>va antes que la acción que la precede</translation>
    </message>
    <message>
        <source>journal: action number {number} appears twice</source>
        <translation>diario: la acción número {number} aparece dos veces</translation>
    </message>
    <message>
        <source>simulation file</source>
        <translation>archivo de simulación</translation>
    </message>
    <message>
        <source>this is not a Maqueta simulation file</source>
        <translation>esto no es un archivo de simulación de Maqueta</translation>
    </message>
    <message>
        <source>this is a snapshot of etcd, not a Maqueta simulation file: load it into a cluster</source>
        <translation>esto es un snapshot de etcd, no un archivo de simulación de Maqueta: cárgalo en un clúster</translation>
    </message>
    <message>
        <source>this is a manifest, not a Maqueta simulation file: apply it to a cluster</source>
        <translation>esto es un manifiesto, no un archivo de simulación de Maqueta: aplícalo a un clúster</translation>
    </message>
    <message>
        <source>there is no action called &quot;{name}&quot;</source>
        <translation>no hay ninguna acción llamada &quot;{name}&quot;</translation>
    </message>
    <message>
        <source>action</source>
        <translation>acción</translation>
    </message>
    <message>
        <source>{name} is outside the diagram</source>
        <translation>{name} no queda dentro del diagrama</translation>
    </message>
    <message>
        <source>a simulation file holds at most {most} notes</source>
        <translation>un archivo de simulación admite como máximo {most} notas</translation>
    </message>
    <message>
        <source>the simulation in this picture is damaged</source>
        <translation>la simulación que hay en esta imagen está dañada</translation>
    </message>
    <message>
        <source>there is no Maqueta simulation in this picture: export it with one</source>
        <translation>en esta imagen no hay ninguna simulación de Maqueta: expórtala con una</translation>
    </message>
    <message>
        <source>it is saved without the state of its cluster, which is too large or unreadable: a later version will repeat its actions, and may come to another cluster</source>
        <translation>se ha guardado sin el estado de su clúster, que es demasiado grande o ilegible: una versión posterior repetirá sus acciones y puede llegar a otro clúster</translation>
    </message>
    <message>
        <source>action {number} at {time} is left out: {act}: {why}</source>
        <translation>se omite la acción {number} de {time}: {act}: {why}</translation>
    </message>
    <message>
        <source>this is a simulation file, but not a submission of an exercise</source>
        <translation>es un archivo de simulación, pero no la entrega de un ejercicio</translation>
    </message>
    <message>
        <source>submission</source>
        <translation>entrega</translation>
    </message>
    <message>
        <source>the objects of the lesson&apos;s starting state do not become ready</source>
        <translation>los objetos del estado inicial de la lección no llegan a estar listos</translation>
    </message>
    <message>
        <source>the starting state&apos;s {name} is {found}, not {expected}</source>
        <translation>en el estado inicial, {name} es {found}, no {expected}</translation>
    </message>
    <message>
        <source>there is no view called &quot;{name}&quot;</source>
        <translation>no hay ninguna vista que se llame &quot;{name}&quot;</translation>
    </message>
    <message>
        <source>a starting state from power-on applies its objects in an action</source>
        <translation>un estado inicial desde el encendido aplica sus objetos en una acción</translation>
    </message>
    <message>
        <source>no step called &quot;{name}&quot; comes before what waits for it</source>
        <translation>ningún paso llamado &quot;{name}&quot; llega antes de lo que lo espera</translation>
    </message>
    <message>
        <source>two steps are called &quot;{name}&quot;</source>
        <translation>dos pasos se llaman &quot;{name}&quot;</translation>
    </message>
    <message>
        <source>this is a simulation file or a submission, not a lesson</source>
        <translation>es un archivo de simulación o una entrega, no una lección</translation>
    </message>
    <message>
        <source>there is no step called &quot;{name}&quot;</source>
        <translation>no hay ningún paso que se llame &quot;{name}&quot;</translation>
    </message>
    <message>
        <source>there are too many files: at most 2,000 submissions can be graded at once</source>
        <translation>hay demasiados archivos: se pueden calificar como máximo 2.000 entregas a la vez</translation>
    </message>
    <message>
        <source>is a folder, not a file</source>
        <translation>es una carpeta, no un archivo</translation>
    </message>
    <message>
        <source>cannot flush it to the disk</source>
        <translation>no se puede volcar al disco</translation>
    </message>
    <message>
        <source>playback was stopped while the request was on its way</source>
        <translation>la reproducción se detuvo mientras la petición estaba en camino</translation>
    </message>
    <message>
        <source>this is a dump of a cluster, not a Maqueta simulation file. To import it: maqueta import {file} --out FILE. To see where a pod would go: maqueta explain --cluster {file} --pod POD</source>
        <translation>esto es un volcado de un clúster, no un archivo de simulación de Maqueta. Para importarlo: maqueta import {file} --out ARCHIVO. Para ver adónde iría un pod: maqueta explain --cluster {file} --pod POD</translation>
    </message>
    <message>
        <source>etcd has no alarm</source>
        <translation>etcd no tiene ninguna alarma</translation>
    </message>
    <message>
        <source>{field} must have the form {form}</source>
        <translation>{field} debe tener la forma {form}</translation>
    </message>
    <message>
        <source>{field} is not one of these fields: {known}</source>
        <translation>{field} no es ninguno de estos campos: {known}</translation>
    </message>
    <message>
        <source>no object is called {name}. A call to something outside needs &quot;external: true&quot;</source>
        <translation>ningún objeto se llama {name}. Una llamada a algo externo necesita &quot;external: true&quot;</translation>
    </message>
    <message>
        <source>not every reference to {name} is known</source>
        <translation>no se conocen todas las referencias a {name}</translation>
    </message>
    <message>
        <source>{kind} {name} is in {other}, too, and the one there is not used</source>
        <translation>{kind} {name} también está en {other}, y el de allí no se usa</translation>
    </message>
    <message>
        <source>acts must list 1 to {most} actions</source>
        <translation>acts debe tener de 1 a {most} acciones</translation>
    </message>
    <message>
        <source>at and wait of a trial are at most {most}</source>
        <translation>at y wait de una prueba son de {most} como máximo</translation>
    </message>
    <message>
        <source>{name} cannot stand inside another expectation</source>
        <translation>{name} no puede estar dentro de otra expectativa</translation>
    </message>
    <message>
        <source>Maqueta simulates Kubernetes {oldest} to {newest}, not {version}</source>
        <translation>Maqueta simula de Kubernetes {oldest} a {newest}, no {version}</translation>
    </message>
    <message>
        <source>Kubernetes {version} accepts it: start again with --kubernetes-version {version}, or with that version in File &gt; New</source>
        <translation>Kubernetes {version} lo acepta: vuelve a empezar con --kubernetes-version {version}, o con esa versión en Archivo &gt; Nuevo</translation>
    </message>
    <message>
        <source>The API has no record of this pod.</source>
        <translation>La API no tiene registro de este pod.</translation>
    </message>
    <message>
        <source>Maqueta does not resize a pod with resources at its own level. Kubernetes 1.36 does.</source>
        <translation>Maqueta no redimensiona un pod con recursos a nivel de pod. Kubernetes 1.36 sí.</translation>
    </message>
    <message>
        <source>a shell takes up to {files} files, with {most} MiB in all: choose a smaller folder</source>
        <translation>una shell admite hasta {files} archivos, con {most} MiB en total: elige una carpeta más pequeña</translation>
    </message>
</context>
<context>
    <name>ReportWriter</name>
    <message>
        <source>Weak spots</source>
        <translation>Puntos débiles</translation>
    </message>
    <message>
        <source>A model ran on a copy of the cluster. Page %1 says what it assumes and leaves out.</source>
        <translation>Un modelo funcionó con una copia del clúster. La página %1 dice qué supone y qué deja fuera.</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 nodo</translation>
    </message>
    <message>
        <source>%1 nodes</source>
        <translation>%1 nodos</translation>
    </message>
    <message>
        <source>What if: %1</source>
        <translation>Y si…: %1</translation>
    </message>
    <message>
        <source>The table has %1 of %2 rows. maqueta whatif --format json lists all.</source>
        <translation>La tabla tiene %1 de %2 filas. maqueta whatif --format json las da todas.</translation>
    </message>
    <message>
        <source>imported on %1</source>
        <translation>importado el %1</translation>
    </message>
    <message>
        <source>1 pod</source>
        <translation>1 pod</translation>
    </message>
    <message>
        <source>%1 pods</source>
        <translation>%1 pods</translation>
    </message>
    <message>
        <source>1 workload</source>
        <translation>1 carga de trabajo</translation>
    </message>
    <message>
        <source>%1 workloads</source>
        <translation>%1 cargas de trabajo</translation>
    </message>
    <message>
        <source>What blocks the drain</source>
        <translation>Qué bloquea el drain</translation>
    </message>
    <message>
        <source>Pod</source>
        <translation>Pod</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Why</source>
        <translation>Por qué</translation>
    </message>
    <message>
        <source>What goes down, and for how long</source>
        <translation>Qué se cae, y cuánto tiempo</translation>
    </message>
    <message>
        <source>Every workload keeps a ready pod.</source>
        <translation>Cada carga conserva un pod listo.</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>Carga de trabajo</translation>
    </message>
    <message>
        <source>Down</source>
        <translation>Caída</translation>
    </message>
    <message>
        <source>1 Service loses some requests for %2, until the dead pods are taken out.</source>
        <translation>1 Service pierde algunas peticiones durante %2, hasta que se retiran los pods muertos.</translation>
    </message>
    <message>
        <source>%1 Services lose some requests for %2, until the dead pods are taken out.</source>
        <translation>%1 Services pierden algunas peticiones durante %2, hasta que se retiran los pods muertos.</translation>
    </message>
    <message>
        <source>What becomes of the pod</source>
        <translation>Qué pasa con el pod</translation>
    </message>
    <message>
        <source>What becomes of the %1 pods</source>
        <translation>Qué pasa con los %1 pods</translation>
    </message>
    <message>
        <source>What does not run again</source>
        <translation>Lo que no vuelve a ejecutarse</translation>
    </message>
    <message>
        <source>Pods that find no node</source>
        <translation>Pods que no encuentran nodo</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Pods</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Hoy</translation>
    </message>
    <message>
        <source>How many more pods of %1 fit</source>
        <translation>Cuántos pods más de %1 caben</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Cuándo</translation>
    </message>
    <message>
        <source>What runs out</source>
        <translation>Qué se agota</translation>
    </message>
    <message>
        <source>The costliest comes first</source>
        <translation>Lo más costoso va primero</translation>
    </message>
    <message>
        <source>What it costs</source>
        <translation>Qué cuesta</translation>
    </message>
    <message>
        <source>1 caller</source>
        <translation>1 llamante</translation>
    </message>
    <message>
        <source>%1 callers</source>
        <translation>%1 llamantes</translation>
    </message>
    <message>
        <source>Trial: %1</source>
        <translation>Prueba: %1</translation>
    </message>
    <message>
        <source>The model knows none.</source>
        <translation>El modelo no conoce ninguno.</translation>
    </message>
    <message>
        <source>A workload is down while it has no ready pod.</source>
        <translation>Una carga está caída mientras no tiene ningún pod listo.</translation>
    </message>
    <message>
        <source>What was assumed</source>
        <translation>Qué se supuso</translation>
    </message>
    <message>
        <source>What is not modelled</source>
        <translation>Qué no se modela</translation>
    </message>
    <message>
        <source>Where pods move</source>
        <translation>Adónde van los pods</translation>
    </message>
    <message>
        <source>From</source>
        <translation>De</translation>
    </message>
    <message>
        <source>To</source>
        <translation>A</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Cargas</translation>
    </message>
    <message>
        <source>A fix for %1: %2</source>
        <translation>Una corrección para %1: %2</translation>
    </message>
    <message>
        <source>Weakness</source>
        <translation>Debilidad</translation>
    </message>
    <message>
        <source>Fix</source>
        <translation>Corrección</translation>
    </message>
    <message>
        <source>Each cost was measured in its trial. The fixes are proposals, which Maqueta can try and save as YAML.</source>
        <translation>Cada coste se midió en su prueba. Las correcciones son propuestas, que Maqueta puede probar y guardar como YAML.</translation>
    </message>
</context>
<context>
    <name>RestoreText</name>
    <message>
        <source>%1 and its pod</source>
        <translation>%1 y su pod</translation>
    </message>
    <message>
        <source>%1 and its %2 pods</source>
        <translation>%1 y sus %2 pods</translation>
    </message>
    <message>
        <source>%1, and %2 more</source>
        <translation>%1 y %2 más</translation>
    </message>
    <message>
        <source>Comes back: %1.</source>
        <translation>Vuelve: %1.</translation>
    </message>
    <message>
        <source>Is lost: %1.</source>
        <translation>Se pierde: %1.</translation>
    </message>
    <message>
        <source>Loses its later changes: %1.</source>
        <translation>Pierde sus cambios posteriores: %1.</translation>
    </message>
    <message>
        <source>None of your objects was made, edited or deleted since this snapshot.</source>
        <translation>Ninguno de tus objetos se creó, editó o borró desde este snapshot.</translation>
    </message>
</context>
<context>
    <name>ResultsText</name>
    <message>
        <source>not checked</source>
        <translation>sin comprobar</translation>
    </message>
    <message>
        <source>%1 of 1 goal</source>
        <translation>%1 de 1 objetivo</translation>
    </message>
    <message>
        <source>%1 of %2 goals</source>
        <translation>%1 de %2 objetivos</translation>
    </message>
    <message>
        <source>1 rule broken</source>
        <translation>1 regla rota</translation>
    </message>
    <message>
        <source>%1 rules broken</source>
        <translation>%1 reglas rotas</translation>
    </message>
    <message numerus="yes">
        <source>did this: %1</source>
        <translation>
            <numerusform>hizo esto: %1</numerusform>
            <numerusform>hicieron esto: %1</numerusform>
        </translation>
    </message>
    <message>
        <source>It broke the rule “%1”.</source>
        <translation>Eso rompió la regla «%1».</translation>
    </message>
    <message numerus="yes">
        <source>stopped at goal %1</source>
        <translation>
            <numerusform>se quedó en el objetivo %1</numerusform>
            <numerusform>se quedaron en el objetivo %1</numerusform>
        </translation>
    </message>
    <message>
        <source>At the end: %1</source>
        <translation>Al final: %1</translation>
    </message>
    <message>
        <source>For %1 of them at the end: %2</source>
        <translation>En %1, al final: %2</translation>
    </message>
    <message numerus="yes">
        <source>missed the question</source>
        <translation>
            <numerusform>falló la pregunta</numerusform>
            <numerusform>fallaron la pregunta</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>missed question %1</source>
        <translation>
            <numerusform>falló la pregunta %1</numerusform>
            <numerusform>fallaron la pregunta %1</numerusform>
        </translation>
    </message>
    <message>
        <source>No answer was given.</source>
        <translation>No hubo respuesta.</translation>
    </message>
    <message numerus="yes">
        <source>%n of them chose “%1”.</source>
        <translation>
            <numerusform>%n eligió «%1».</numerusform>
            <numerusform>%n eligieron «%1».</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>broke a rule before any action</source>
        <translation>
            <numerusform>rompió una regla antes de actuar</numerusform>
            <numerusform>rompieron una regla antes de actuar</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>Search</name>
    <message>
        <source>directory helm chart kustomization</source>
        <translation>directorio helm chart kustomization</translation>
    </message>
    <message>
        <source>new</source>
        <translation>nuevo</translation>
    </message>
    <message>
        <source>new statefulset and its database running cluster with a blog</source>
        <translation>nuevo y su base de datos clúster en marcha con un blog</translation>
    </message>
    <message>
        <source>new empty cluster to build an application</source>
        <translation>nuevo clúster vacío para construir una aplicación</translation>
    </message>
    <message>
        <source>new from power-on</source>
        <translation>nuevo desde el encendido</translation>
    </message>
    <message>
        <source>new from power-on 3 control planes 4 workers etcd on machines of its own</source>
        <translation>nuevo desde el encendido 3 control planes 4 workers etcd en máquinas propias</translation>
    </message>
    <message>
        <source>dump kubeconfig context open a cluster</source>
        <translation>volcado contexto abrir un clúster</translation>
    </message>
    <message>
        <source>manifests.yaml save as manifests</source>
        <translation>guardar como manifiestos</translation>
    </message>
    <message>
        <source>diagram image screenshot png svg pdf export the picture</source>
        <translation>diagrama imagen captura exportar la</translation>
    </message>
    <message>
        <source>shortcut launcher</source>
        <translation>acceso directo</translation>
    </message>
    <message>
        <source>selector probe limits env toleration affinity edit the object</source>
        <translation>formulario editar el objeto</translation>
    </message>
    <message>
        <source>yaml edit its</source>
        <translation>yaml editar su</translation>
    </message>
    <message>
        <source>label labels edit its</source>
        <translation>etiqueta etiquetas editar sus</translation>
    </message>
    <message>
        <source>taint taints edit the of a worker</source>
        <translation>taint editar los taints de un worker</translation>
    </message>
    <message>
        <source>expose</source>
        <translation>exponer</translation>
    </message>
    <message>
        <source>clipboard copy the picture</source>
        <translation>portapapeles copiar la imagen</translation>
    </message>
    <message>
        <source>find an action</source>
        <translation>buscar una acción</translation>
    </message>
    <message>
        <source>zoom</source>
        <translation>zoom</translation>
    </message>
    <message>
        <source>zoom 100</source>
        <translation>zoom 100</translation>
    </message>
    <message>
        <source>zoom larger</source>
        <translation>zoom más grande</translation>
    </message>
    <message>
        <source>zoom smaller</source>
        <translation>zoom más pequeño</translation>
    </message>
    <message>
        <source>properties inspector</source>
        <translation>propiedades inspector</translation>
    </message>
    <message>
        <source>summary story conclusion</source>
        <translation>resumen historia conclusión</translation>
    </message>
    <message>
        <source>terminal and panels at the side</source>
        <translation>terminal y paneles al lado</translation>
    </message>
    <message>
        <source>add node machine new</source>
        <translation>nodo máquina nuevo agregar</translation>
    </message>
    <message>
        <source>node add a worker of another size or zone</source>
        <translation>nodo añadir un worker de otro tamaño o zona</translation>
    </message>
    <message>
        <source>master node add a control-plane machine</source>
        <translation>maestro nodo añadir una máquina al control plane</translation>
    </message>
    <message>
        <source>member add a machine to etcd</source>
        <translation>miembro añadir una máquina a etcd</translation>
    </message>
    <message>
        <source>let the cluster order workers autoscaler</source>
        <translation>dejar que el clúster pida workers cluster autoscaler</translation>
    </message>
    <message>
        <source>deploy container run create</source>
        <translation>desplegar contenedor ejecutar crear</translation>
    </message>
    <message>
        <source>failover kill election outage</source>
        <translation>conmutación fallo matar elección caída</translation>
    </message>
    <message>
        <source>partition the network</source>
        <translation>partir la red</translation>
    </message>
    <message>
        <source>latency loss trouble between two machines</source>
        <translation>latencia pérdida problema entre dos máquinas</translation>
    </message>
    <message>
        <source>fix heal everything</source>
        <translation>arreglar repararlo todo</translation>
    </message>
    <message>
        <source>backup etcd take snapshot</source>
        <translation>copia de seguridad respaldo tomar snapshot</translation>
    </message>
    <message>
        <source>restore backup recover</source>
        <translation>restaurar copia de seguridad respaldo recuperar</translation>
    </message>
    <message>
        <source>save a snapshot as file</source>
        <translation>guardar un snapshot como archivo</translation>
    </message>
    <message>
        <source>load a snapshot from file</source>
        <translation>cargar un snapshot de archivo</translation>
    </message>
    <message>
        <source>lose a zone pool or node</source>
        <translation>perder una zona un grupo o nodo</translation>
    </message>
    <message>
        <source>pdf</source>
        <translation>informe</translation>
    </message>
    <message>
        <source>kubeconfig let kubectl in</source>
        <translation>kubeconfig dejar entrar a kubectl</translation>
    </message>
    <message>
        <source>service ingress http url port-forward</source>
        <translation>navegador</translation>
    </message>
    <message>
        <source>kubelet.readsCommands containers do what their command says</source>
        <translation>los contenedores hacen lo que dice su comando</translation>
    </message>
    <message>
        <source>one beat forward</source>
        <translation>un paso adelante</translation>
    </message>
    <message>
        <source>one beat back</source>
        <translation>un paso atrás</translation>
    </message>
    <message>
        <source>lessons exercises the course</source>
        <translation>lecciones ejercicios el curso</translation>
    </message>
    <message>
        <source>show the lessons under menus</source>
        <translation>mostrar las lecciones bajo los menús</translation>
    </message>
    <message>
        <source>all signs</source>
        <translation>todos los signos símbolos</translation>
    </message>
    <message>
        <source>exec bash sh terminal open a shell in pod</source>
        <translation>consola abrir un shell en pod</translation>
    </message>
    <message>
        <source>logs</source>
        <translation>registros</translation>
    </message>
    <message>
        <source>mounted volumes cp</source>
        <translation>volúmenes montados</translation>
    </message>
    <message>
        <source>deploy manifests</source>
        <translation>desplegar manifiestos</translation>
    </message>
    <message>
        <source>what if</source>
        <translation>qué pasa si</translation>
    </message>
    <message>
        <source>today or afterwards</source>
        <translation>hoy o después</translation>
    </message>
    <message>
        <source>as the desktop</source>
        <translation>como el escritorio</translation>
    </message>
    <message>
        <source>everything moves</source>
        <translation>todo se mueve</translation>
    </message>
    <message>
        <source>as the architecture</source>
        <translation>como la arquitectura</translation>
    </message>
    <message>
        <source>align middles across center</source>
        <translation>alinear centrar en vertical</translation>
    </message>
    <message>
        <source>align middles down center</source>
        <translation>alinear centrar en horizontal</translation>
    </message>
    <message>
        <source>align upper edges</source>
        <translation>alinear borde superior</translation>
    </message>
    <message>
        <source>align lower edges</source>
        <translation>alinear borde inferior</translation>
    </message>
    <message>
        <source>spread across</source>
        <translation>repartir a lo ancho</translation>
    </message>
    <message>
        <source>spread down</source>
        <translation>repartir a lo alto</translation>
    </message>
    <message>
        <source>grade submissions hand-ins results of a class</source>
        <translation>calificar entregas resultados de una clase</translation>
    </message>
    <message>
        <source>help documentation guide handbook</source>
        <translation>ayuda documentación guía manual</translation>
    </message>
    <message>
        <source>keys</source>
        <translation>teclas</translation>
    </message>
    <message>
        <source>new cluster controlplane node01 exam</source>
        <translation>nuevo clúster controlplane node01 examen</translation>
    </message>
</context>
<context>
    <name>SignText</name>
    <message>
        <source>Machines</source>
        <translation>Máquinas</translation>
    </message>
    <message>
        <source>The machine has power. Click the switch to cut it.</source>
        <translation>La máquina tiene corriente. Haz clic en el interruptor para cortarla.</translation>
    </message>
    <message>
        <source>click to switch off</source>
        <translation>clic para apagar</translation>
    </message>
    <message>
        <source>No power</source>
        <translation>Sin corriente</translation>
    </message>
    <message>
        <source>The machine is off, whatever the API server still says of it.</source>
        <translation>La máquina está apagada, diga lo que diga aún el API server.</translation>
    </message>
    <message>
        <source>kubelet</source>
        <translation>kubelet</translation>
    </message>
    <message>
        <source>The ear is the kubelet, which listens for its node&apos;s pods.</source>
        <translation>La oreja es el kubelet, que está a la escucha de los pods de su nodo.</translation>
    </message>
    <message>
        <source>Stopped kubelet</source>
        <translation>kubelet parado</translation>
    </message>
    <message>
        <source>Nobody starts pods on this node, or reports on them.</source>
        <translation>Nadie arranca pods en este nodo ni informa de ellos.</translation>
    </message>
    <message>
        <source>Requests</source>
        <translation>Requests</translation>
    </message>
    <message>
        <source>The bar is the CPU or memory that pods have reserved. The Scheduler counts this.</source>
        <translation>La barra es la CPU o memoria que los pods han reservado. Es lo que cuenta el Scheduler.</translation>
    </message>
    <message>
        <source>requested</source>
        <translation>reservado</translation>
    </message>
    <message>
        <source>Use</source>
        <translation>Uso</translation>
    </message>
    <message>
        <source>The needle is what the pods really use.</source>
        <translation>La aguja es lo que los pods usan de verdad.</translation>
    </message>
    <message>
        <source>in use</source>
        <translation>en uso</translation>
    </message>
    <message>
        <source>Taint</source>
        <translation>Taint</translation>
    </message>
    <message>
        <source>It keeps away pods that do not tolerate it. A dashed chip only prefers that.</source>
        <translation>Aleja a los pods que no lo toleran. Con borde discontinuo solo lo prefiere.</translation>
    </message>
    <message>
        <source>taint</source>
        <translation>taint</translation>
    </message>
    <message>
        <source>Toleration</source>
        <translation>Tolerancia (toleration)</translation>
    </message>
    <message>
        <source>The selected pod tolerates this taint.</source>
        <translation>El pod seleccionado tolera este taint.</translation>
    </message>
    <message>
        <source>No toleration</source>
        <translation>Sin tolerancia</translation>
    </message>
    <message>
        <source>This taint keeps the selected pod away.</source>
        <translation>Este taint aleja al pod seleccionado.</translation>
    </message>
    <message>
        <source>Cordon</source>
        <translation>Cordon</translation>
    </message>
    <message>
        <source>The node gets no new pods. Those on it keep running.</source>
        <translation>El nodo no recibe pods nuevos. Los que tiene siguen en marcha.</translation>
    </message>
    <message>
        <source>cordoned</source>
        <translation>acordonado</translation>
    </message>
    <message>
        <source>Still called Ready</source>
        <translation>Aún figura como Ready</translation>
    </message>
    <message>
        <source>The node is silent, but Kubernetes has not given up on it yet.</source>
        <translation>El nodo está callado, pero Kubernetes aún no lo da por perdido.</translation>
    </message>
    <message>
        <source>NotReady</source>
        <translation>NotReady</translation>
    </message>
    <message>
        <source>Score</source>
        <translation>Puntuación</translation>
    </message>
    <message>
        <source>The Scheduler gives each node that fits some points. The most points win.</source>
        <translation>El Scheduler da puntos a cada nodo que sirve. Gana el que más tiene.</translation>
    </message>
    <message>
        <source>Filtered out</source>
        <translation>Descartado</translation>
    </message>
    <message>
        <source>The pod cannot go to this node.</source>
        <translation>El pod no puede ir a este nodo.</translation>
    </message>
    <message>
        <source>The control plane</source>
        <translation>El control plane</translation>
    </message>
    <message>
        <source>Crown</source>
        <translation>Corona</translation>
    </message>
    <message>
        <source>This member is the leader of etcd.</source>
        <translation>Este miembro es el líder de etcd.</translation>
    </message>
    <message>
        <source>etcd&apos;s leader</source>
        <translation>líder de etcd</translation>
    </message>
    <message>
        <source>Grey crown</source>
        <translation>Corona gris</translation>
    </message>
    <message>
        <source>This member thinks that it leads, but it does not.</source>
        <translation>Este miembro cree que lidera, pero no es así.</translation>
    </message>
    <message>
        <source>Key (Lease)</source>
        <translation>Llave (Lease)</translation>
    </message>
    <message>
        <source>This Scheduler or Controller Manager does the work. The others are spares.</source>
        <translation>Este Scheduler o Controller Manager hace el trabajo. Los demás están de reserva.</translation>
    </message>
    <message>
        <source>holds the Lease</source>
        <translation>tiene el Lease</translation>
    </message>
    <message>
        <source>Working process</source>
        <translation>Proceso en marcha</translation>
    </message>
    <message>
        <source>It runs and does its work.</source>
        <translation>Está en marcha y hace su trabajo.</translation>
    </message>
    <message>
        <source>Spare process</source>
        <translation>Proceso de reserva</translation>
    </message>
    <message>
        <source>It runs, and waits until the Lease is free.</source>
        <translation>Está en marcha y espera a que el Lease quede libre.</translation>
    </message>
    <message>
        <source>Process that is not ready</source>
        <translation>Proceso no listo</translation>
    </message>
    <message>
        <source>It runs, but cannot do its work at the moment.</source>
        <translation>Está en marcha, pero ahora no puede hacer su trabajo.</translation>
    </message>
    <message>
        <source>Stopped process</source>
        <translation>Proceso parado</translation>
    </message>
    <message>
        <source>It does not run.</source>
        <translation>No se está ejecutando.</translation>
    </message>
    <message>
        <source>Members of etcd</source>
        <translation>Miembros de etcd</translation>
    </message>
    <message>
        <source>Votes</source>
        <translation>Votos</translation>
    </message>
    <message>
        <source>Blue ring</source>
        <translation>Anillo azul</translation>
    </message>
    <message>
        <source>When it is empty, an election begins or a Lease runs out.</source>
        <translation>Cuando se vacía, empieza una elección o caduca un Lease.</translation>
    </message>
    <message>
        <source>time left</source>
        <translation>tiempo que queda</translation>
    </message>
    <message>
        <source>Countdown</source>
        <translation>Cuenta atrás</translation>
    </message>
    <message>
        <source>When it is empty, the node is marked NotReady, or its pods are replaced.</source>
        <translation>Cuando se vacía, el nodo pasa a NotReady o se reemplazan sus pods.</translation>
    </message>
    <message>
        <source>Hourglass</source>
        <translation>Reloj de arena</translation>
    </message>
    <message>
        <source>A request waits for etcd to answer.</source>
        <translation>Una petición espera la respuesta de etcd.</translation>
    </message>
    <message>
        <source>waits for etcd</source>
        <translation>espera a etcd</translation>
    </message>
    <message>
        <source>Snapshot</source>
        <translation>Snapshot</translation>
    </message>
    <message>
        <source>Messages</source>
        <translation>Mensajes</translation>
    </message>
    <message>
        <source>Request</source>
        <translation>Petición</translation>
    </message>
    <message>
        <source>It goes to an API server or to etcd.</source>
        <translation>Va a un API server o a etcd.</translation>
    </message>
    <message>
        <source>request</source>
        <translation>petición</translation>
    </message>
    <message>
        <source>Reply</source>
        <translation>Respuesta</translation>
    </message>
    <message>
        <source>It answers a request.</source>
        <translation>Responde a una petición.</translation>
    </message>
    <message>
        <source>reply</source>
        <translation>respuesta</translation>
    </message>
    <message>
        <source>Heartbeat or health check</source>
        <translation>Latido o comprobación de salud</translation>
    </message>
    <message>
        <source>A kubelet renews its Lease, etcd&apos;s leader calls its members, or the load balancer checks.</source>
        <translation>Un kubelet renueva su Lease, el líder de etcd llama a sus miembros o el balanceador comprueba.</translation>
    </message>
    <message>
        <source>heartbeat</source>
        <translation>latido</translation>
    </message>
    <message>
        <source>Missing heartbeat</source>
        <translation>Latido que falta</translation>
    </message>
    <message>
        <source>A heartbeat was due, and did not come.</source>
        <translation>Tocaba un latido y no llegó.</translation>
    </message>
    <message>
        <source>missing heartbeat</source>
        <translation>latido que falta</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replicación</translation>
    </message>
    <message>
        <source>etcd&apos;s leader copies a change to another member.</source>
        <translation>El líder de etcd copia un cambio a otro miembro.</translation>
    </message>
    <message>
        <source>etcd copies a change</source>
        <translation>etcd copia un cambio</translation>
    </message>
    <message>
        <source>Watch event</source>
        <translation>Aviso (watch)</translation>
    </message>
    <message>
        <source>The API server tells somebody of a change.</source>
        <translation>El API server avisa a alguien de un cambio.</translation>
    </message>
    <message>
        <source>news of a change</source>
        <translation>aviso de un cambio</translation>
    </message>
    <message>
        <source>Pre-vote</source>
        <translation>Voto previo (pre-vote)</translation>
    </message>
    <message>
        <source>A member of etcd asks whether it would be elected.</source>
        <translation>Un miembro de etcd pregunta si saldría elegido.</translation>
    </message>
    <message>
        <source>only asks</source>
        <translation>solo pregunta</translation>
    </message>
    <message>
        <source>Vote</source>
        <translation>Voto</translation>
    </message>
    <message>
        <source>The members of etcd elect a leader.</source>
        <translation>Los miembros de etcd eligen un líder.</translation>
    </message>
    <message>
        <source>vote</source>
        <translation>voto</translation>
    </message>
    <message>
        <source>Connection reset</source>
        <translation>Conexión rechazada</translation>
    </message>
    <message>
        <source>The machine answers that no program listens there.</source>
        <translation>La máquina responde que allí no escucha ningún programa.</translation>
    </message>
    <message>
        <source>Several messages</source>
        <translation>Varios mensajes</translation>
    </message>
    <message>
        <source>Lost message</source>
        <translation>Mensaje perdido</translation>
    </message>
    <message>
        <source>It bursts where it is lost.</source>
        <translation>Estalla donde se pierde.</translation>
    </message>
    <message>
        <source>A cable is out, or the network is cut here (a partition).</source>
        <translation>Hay un cable desconectado, o la red está cortada aquí (una partición).</translation>
    </message>
    <message>
        <source>Faulty link</source>
        <translation>Enlace con fallos</translation>
    </message>
    <message>
        <source>Messages between two machines are slow or lost, in the direction of the arrow.</source>
        <translation>Los mensajes entre dos máquinas van lentos o se pierden, en el sentido de la flecha.</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>Tráfico</translation>
    </message>
    <message>
        <source>Visits</source>
        <translation>Visitas</translation>
    </message>
    <message>
        <source>The dots are requests on their way, in the colour of the workload that gets them.</source>
        <translation>Los puntos son peticiones en camino, del color de la carga que las recibe.</translation>
    </message>
    <message>
        <source>visits</source>
        <translation>visitas</translation>
    </message>
    <message>
        <source>Lost visits</source>
        <translation>Visitas perdidas</translation>
    </message>
    <message>
        <source>Requests end here without an answer.</source>
        <translation>Aquí terminan peticiones sin respuesta.</translation>
    </message>
    <message>
        <source>visits get no answer</source>
        <translation>visitas sin respuesta</translation>
    </message>
    <message>
        <source>Visitors</source>
        <translation>Visitantes</translation>
    </message>
    <message>
        <source>People outside the cluster send their requests from here.</source>
        <translation>La gente de fuera del clúster envía sus peticiones desde aquí.</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Service</translation>
    </message>
    <message>
        <source>One address for many pods. It tells its type, its port and how many pods are ready.</source>
        <translation>Una dirección para varios pods. Indica su tipo, su puerto y cuántos pods están listos.</translation>
    </message>
    <message>
        <source>Service without endpoints</source>
        <translation>Service sin endpoints</translation>
    </message>
    <message>
        <source>No ready pod stands behind it. An empty hexagon means that it selects none.</source>
        <translation>No hay ningún pod listo detrás. Un hexágono vacío significa que no selecciona ninguno.</translation>
    </message>
    <message>
        <source>Ingress</source>
        <translation>Ingress</translation>
    </message>
    <message>
        <source>The way in from outside. It picks a Service by host and path.</source>
        <translation>La entrada desde fuera. Elige un Service según el host y la ruta.</translation>
    </message>
    <message>
        <source>The rules on this node that send a request for a Service to one of its pods.</source>
        <translation>Las reglas de este nodo que llevan una petición para un Service a uno de sus pods.</translation>
    </message>
    <message>
        <source>Call</source>
        <translation>Llamada</translation>
    </message>
    <message>
        <source>The pods at the tail send requests to the Service at the head.</source>
        <translation>Los pods del origen envían peticiones al Service de la punta.</translation>
    </message>
    <message>
        <source>sends requests to</source>
        <translation>envía peticiones a</translation>
    </message>
    <message>
        <source>Blocked call</source>
        <translation>Llamada bloqueada</translation>
    </message>
    <message>
        <source>A NetworkPolicy does not let these requests through.</source>
        <translation>Una NetworkPolicy no deja pasar estas peticiones.</translation>
    </message>
    <message>
        <source>a policy blocks it</source>
        <translation>una política la bloquea</translation>
    </message>
    <message>
        <source>NetworkPolicy</source>
        <translation>NetworkPolicy</translation>
    </message>
    <message>
        <source>Fence</source>
        <translation>Valla</translation>
    </message>
    <message>
        <source>has a NetworkPolicy</source>
        <translation>tiene NetworkPolicy</translation>
    </message>
    <message>
        <source>No entry</source>
        <translation>Prohibido el paso</translation>
    </message>
    <message>
        <source>No requests come here, or a followed request was lost here.</source>
        <translation>Aquí no llegan peticiones, o aquí se perdió la petición que sigues.</translation>
    </message>
    <message>
        <source>gets no requests</source>
        <translation>no recibe peticiones</translation>
    </message>
    <message>
        <source>Steps of a followed request</source>
        <translation>Pasos de una petición seguida</translation>
    </message>
    <message>
        <source>Each number is where one question is decided: answered, failed, or still to come.</source>
        <translation>Cada número marca dónde se decide una pregunta: resuelta, fallida o pendiente.</translation>
    </message>
    <message>
        <source>The application</source>
        <translation>La aplicación</translation>
    </message>
    <message>
        <source>It leads to the pods that its selector picks.</source>
        <translation>Lleva a los pods que elige su selector.</translation>
    </message>
    <message>
        <source>Arrow</source>
        <translation>Flecha</translation>
    </message>
    <message>
        <source>One object sends requests to another, or uses it.</source>
        <translation>Un objeto envía peticiones a otro, o lo usa.</translation>
    </message>
    <message>
        <source>Problem</source>
        <translation>Problema</translation>
    </message>
    <message>
        <source>An object names something that does not exist. The words beside it say what.</source>
        <translation>Un objeto nombra algo que no existe. El texto de al lado dice qué.</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Rechazado</translation>
    </message>
    <message>
        <source>A NetworkPolicy refuses this call.</source>
        <translation>Una NetworkPolicy rechaza esta llamada.</translation>
    </message>
    <message>
        <source>It keeps a number of equal pods running.</source>
        <translation>Mantiene en marcha varios pods iguales.</translation>
    </message>
    <message>
        <source>It keeps the pods of one version running.</source>
        <translation>Mantiene en marcha los pods de una versión.</translation>
    </message>
    <message>
        <source>It is the forerunner of the ReplicaSet.</source>
        <translation>Es el antecesor del ReplicaSet.</translation>
    </message>
    <message>
        <source>Its pods keep their names and disks.</source>
        <translation>Sus pods conservan su nombre y su disco.</translation>
    </message>
    <message>
        <source>It keeps one pod on every node.</source>
        <translation>Mantiene un pod en cada nodo.</translation>
    </message>
    <message>
        <source>It runs pods until their work is done.</source>
        <translation>Ejecuta pods hasta que terminan su trabajo.</translation>
    </message>
    <message>
        <source>It starts Jobs on a timetable.</source>
        <translation>Inicia Jobs según un horario.</translation>
    </message>
    <message>
        <source>It lets requests in from outside.</source>
        <translation>Deja entrar peticiones desde fuera.</translation>
    </message>
    <message>
        <source>It holds settings that pods read.</source>
        <translation>Guarda ajustes que leen los pods.</translation>
    </message>
    <message>
        <source>It holds passwords and keys.</source>
        <translation>Guarda contraseñas y claves.</translation>
    </message>
    <message>
        <source>It asks for a disk.</source>
        <translation>Solicita un disco.</translation>
    </message>
    <message>
        <source>It is a disk.</source>
        <translation>Es un disco.</translation>
    </message>
    <message>
        <source>It changes the number of pods with the load.</source>
        <translation>Cambia el número de pods según la carga.</translation>
    </message>
    <message>
        <source>It says how many pods must stay during a drain.</source>
        <translation>Dice cuántos pods deben quedar durante un drain.</translation>
    </message>
    <message>
        <source>It says who may talk to these pods.</source>
        <translation>Dice quién puede hablar con estos pods.</translation>
    </message>
    <message>
        <source>It groups objects under one name.</source>
        <translation>Agrupa objetos bajo un nombre.</translation>
    </message>
    <message>
        <source>It limits what a namespace may use.</source>
        <translation>Limita lo que puede usar un namespace.</translation>
    </message>
    <message>
        <source>They send requests from outside.</source>
        <translation>Envían peticiones desde fuera.</translation>
    </message>
    <message>
        <source>The state of a pod</source>
        <translation>El estado de un pod</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Ready</translation>
    </message>
    <message>
        <source>The pod runs and gets requests. Its colour tells its workload.</source>
        <translation>El pod está en marcha y recibe peticiones. Su color indica su carga de trabajo.</translation>
    </message>
    <message>
        <source>ready pod</source>
        <translation>pod listo</translation>
    </message>
    <message>
        <source>Pending</source>
        <translation>Pending</translation>
    </message>
    <message>
        <source>Pending: Unschedulable</source>
        <translation>Pending: Unschedulable</translation>
    </message>
    <message>
        <source>A place for a pod</source>
        <translation>Un sitio para un pod</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>arrancando</translation>
    </message>
    <message>
        <source>ImagePullBackOff, and others</source>
        <translation>ImagePullBackOff y otros</translation>
    </message>
    <message>
        <source>Running, not Ready</source>
        <translation>Running, no Ready</translation>
    </message>
    <message>
        <source>The pod runs, but gets no requests until it passes its readiness probe.</source>
        <translation>El pod está en marcha, pero no recibe peticiones hasta pasar su sonda readiness.</translation>
    </message>
    <message>
        <source>runs, not Ready</source>
        <translation>en marcha, no Ready</translation>
    </message>
    <message>
        <source>Unknown</source>
        <translation>Unknown</translation>
    </message>
    <message>
        <source>Its node is silent, so nobody knows whether the pod still runs.</source>
        <translation>Su nodo está callado, así que nadie sabe si el pod sigue en marcha.</translation>
    </message>
    <message>
        <source>its node is silent</source>
        <translation>su nodo no responde</translation>
    </message>
    <message>
        <source>Without a record</source>
        <translation>Sin registro</translation>
    </message>
    <message>
        <source>Its containers still run, but the API server no longer knows the pod.</source>
        <translation>Sus contenedores siguen en marcha, pero el API server ya no conoce el pod.</translation>
    </message>
    <message>
        <source>Terminating</source>
        <translation>Terminating</translation>
    </message>
    <message>
        <source>The pod is being deleted.</source>
        <translation>El pod se está borrando.</translation>
    </message>
    <message>
        <source>Succeeded (Completed)</source>
        <translation>Succeeded (Completed)</translation>
    </message>
    <message>
        <source>The pod has finished its work.</source>
        <translation>El pod ha terminado su trabajo.</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>terminado</translation>
    </message>
    <message>
        <source>Failed, CrashLoopBackOff</source>
        <translation>Failed, CrashLoopBackOff</translation>
    </message>
    <message>
        <source>The pod has ended with an error, or keeps crashing.</source>
        <translation>El pod ha terminado con un error, o se cae una y otra vez.</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>ha fallado</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>Reinicios</translation>
    </message>
    <message>
        <source>The red ring counts how often its containers were restarted.</source>
        <translation>El anillo rojo cuenta cuántas veces se reiniciaron sus contenedores.</translation>
    </message>
    <message>
        <source>was restarted</source>
        <translation>se reinició</translation>
    </message>
    <message>
        <source>What a pod is</source>
        <translation>Qué es un pod</translation>
    </message>
    <message>
        <source>Pattern</source>
        <translation>Trama</translation>
    </message>
    <message>
        <source>After eight workloads the colours repeat, and a pattern tells them apart.</source>
        <translation>Tras ocho cargas de trabajo los colores se repiten, y una trama las distingue.</translation>
    </message>
    <message>
        <source>Newest revision</source>
        <translation>Revisión más reciente</translation>
    </message>
    <message>
        <source>newest version</source>
        <translation>versión nueva</translation>
    </message>
    <message>
        <source>Older revision</source>
        <translation>Revisión anterior</translation>
    </message>
    <message>
        <source>This pod is of an older version, and will be replaced.</source>
        <translation>Este pod es de una versión anterior y será reemplazado.</translation>
    </message>
    <message>
        <source>older version</source>
        <translation>versión anterior</translation>
    </message>
    <message>
        <source>Older template</source>
        <translation>Plantilla anterior</translation>
    </message>
    <message>
        <source>An old pod is half full where its version has no room.</source>
        <translation>Un pod antiguo está medio lleno cuando no cabe su versión.</translation>
    </message>
    <message>
        <source>Pod of a StatefulSet</source>
        <translation>Pod de un StatefulSet</translation>
    </message>
    <message>
        <source>StatefulSet</source>
        <translation>StatefulSet</translation>
    </message>
    <message>
        <source>Pod of a Job</source>
        <translation>Pod de un Job</translation>
    </message>
    <message>
        <source>It does its work and then ends.</source>
        <translation>Hace su trabajo y luego termina.</translation>
    </message>
    <message>
        <source>Job</source>
        <translation>Job</translation>
    </message>
    <message>
        <source>Added by an HPA</source>
        <translation>Añadido por un HPA</translation>
    </message>
    <message>
        <source>The autoscaler has just asked for this pod.</source>
        <translation>El autoescalador acaba de pedir este pod.</translation>
    </message>
    <message>
        <source>Disk (PersistentVolumeClaim)</source>
        <translation>Disco (PersistentVolumeClaim)</translation>
    </message>
    <message>
        <source>The pod stands on a disk whose data outlives it.</source>
        <translation>El pod se apoya en un disco cuyos datos le sobreviven.</translation>
    </message>
    <message>
        <source>has a disk</source>
        <translation>tiene disco</translation>
    </message>
    <message>
        <source>Several containers</source>
        <translation>Varios contenedores</translation>
    </message>
    <message>
        <source>They stand inside the pod in the order in which they start.</source>
        <translation>Están dentro del pod en el orden en que arrancan.</translation>
    </message>
    <message>
        <source>several containers</source>
        <translation>varios contenedores</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Contenedor</translation>
    </message>
    <message>
        <source>A full box is a container that is ready.</source>
        <translation>Una caja llena es un contenedor listo.</translation>
    </message>
    <message>
        <source>Sidecar</source>
        <translation>Sidecar</translation>
    </message>
    <message>
        <source>A low box is a helper that runs beside the main container.</source>
        <translation>Una caja baja es un auxiliar que acompaña al contenedor principal.</translation>
    </message>
    <message>
        <source>Init container</source>
        <translation>Contenedor init</translation>
    </message>
    <message>
        <source>A dot runs to its end before the others start. It is grey when it is done.</source>
        <translation>Un punto se ejecuta hasta el final antes que los demás. Es gris cuando ha terminado.</translation>
    </message>
    <message>
        <source>Waiting container</source>
        <translation>Contenedor en espera</translation>
    </message>
    <message>
        <source>It has not started yet.</source>
        <translation>Aún no ha arrancado.</translation>
    </message>
    <message>
        <source>Container that is not ready</source>
        <translation>Contenedor no listo</translation>
    </message>
    <message>
        <source>It runs, but has not passed its probe.</source>
        <translation>Está en marcha, pero no ha pasado su sonda.</translation>
    </message>
    <message>
        <source>Failing container</source>
        <translation>Contenedor que falla</translation>
    </message>
    <message>
        <source>It has crashed, or cannot start.</source>
        <translation>Se ha caído o no puede arrancar.</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Cargas</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>Réplica</translation>
    </message>
    <message>
        <source>Missing replica</source>
        <translation>Réplica que falta</translation>
    </message>
    <message>
        <source>This pod is wanted, but is not ready.</source>
        <translation>Este pod se desea, pero no está listo.</translation>
    </message>
    <message>
        <source>pod that is not ready</source>
        <translation>pod que no está listo</translation>
    </message>
    <message>
        <source>ReplicaSets</source>
        <translation>ReplicaSets</translation>
    </message>
    <message>
        <source>Click it to open a Deployment into its ReplicaSets, one for each version.</source>
        <translation>Haz clic para abrir un Deployment en sus ReplicaSets, uno por versión.</translation>
    </message>
    <message>
        <source>shows the ReplicaSets</source>
        <translation>muestra los ReplicaSets</translation>
    </message>
    <message>
        <source>DaemonSet</source>
        <translation>DaemonSet</translation>
    </message>
    <message>
        <source>Completions of a Job</source>
        <translation>Finalizaciones de un Job</translation>
    </message>
    <message>
        <source>Each box is a run that has to succeed: done, running, or still to come.</source>
        <translation>Cada casilla es una ejecución que debe salir bien: hecha, en marcha o pendiente.</translation>
    </message>
    <message>
        <source>Clock of a CronJob</source>
        <translation>Reloj de un CronJob</translation>
    </message>
    <message>
        <source>Its next Job starts when the hands meet.</source>
        <translation>Su próximo Job empieza cuando se juntan las agujas.</translation>
    </message>
    <message>
        <source>HorizontalPodAutoscaler (HPA)</source>
        <translation>HorizontalPodAutoscaler (HPA)</translation>
    </message>
    <message>
        <source>The needle is the load, and the mark is the target. Above it, pods are added.</source>
        <translation>La aguja es la carga y la marca es el objetivo. Por encima, se añaden pods.</translation>
    </message>
    <message>
        <source>load and target (HPA)</source>
        <translation>carga y objetivo (HPA)</translation>
    </message>
    <message>
        <source>ResourceQuota</source>
        <translation>ResourceQuota</translation>
    </message>
    <message>
        <source>The namespace has used so much of its quota.</source>
        <translation>El namespace ha usado esta parte de su cuota.</translation>
    </message>
    <message>
        <source>quota used</source>
        <translation>cuota usada</translation>
    </message>
    <message>
        <source>Full quota</source>
        <translation>Cuota agotada</translation>
    </message>
    <message>
        <source>The API server refuses further pods in this namespace.</source>
        <translation>El API server rechaza más pods en este namespace.</translation>
    </message>
    <message>
        <source>quota is full</source>
        <translation>cuota agotada</translation>
    </message>
    <message>
        <source>No node can take the pod, or nobody chooses one. The words beside it say more.</source>
        <translation>Ningún nodo puede acoger el pod, o nadie elige uno. El texto de al lado dice más.</translation>
    </message>
    <message>
        <source>Pending: it gets no node</source>
        <translation>Pending: no recibe nodo</translation>
    </message>
    <message>
        <source>It takes requests from outside, and hands them to its routes.</source>
        <translation>Recibe peticiones de fuera y las entrega a sus rutas.</translation>
    </message>
    <message>
        <source>It picks a Service by host, path and weight.</source>
        <translation>Elige un Service por host, ruta y peso.</translation>
    </message>
    <message>
        <source>Service, its ports and ready pods</source>
        <translation>Service, sus puertos y sus pods listos</translation>
    </message>
    <message>
        <source>pod</source>
        <translation>pod</translation>
    </message>
    <message>
        <source>Power switch</source>
        <translation>Interruptor</translation>
    </message>
    <message>
        <source>stands by</source>
        <translation>está en reserva</translation>
    </message>
    <message>
        <source>does not run</source>
        <translation>no se ejecuta</translation>
    </message>
    <message>
        <source>“Take a snapshot” saves etcd, and “Restore…” brings the cluster back to it.</source>
        <translation>«Tomar un snapshot» guarda etcd, y «Restaurar…» devuelve el clúster a ese estado.</translation>
    </message>
    <message>
        <source>One symbol stands for several. A number says how many.</source>
        <translation>Un símbolo representa varios. Un número dice cuántos.</translation>
    </message>
    <message>
        <source>Service on the diagram</source>
        <translation>Service en el diagrama</translation>
    </message>
    <message>
        <source>Service, port → port of its pods</source>
        <translation>Service, puerto → puerto de sus pods</translation>
    </message>
    <message>
        <source>No answer from the API</source>
        <translation>Sin respuesta de la API</translation>
    </message>
    <message>
        <source>The node and its pods run, but no API server accepts its heartbeat.</source>
        <translation>El nodo y sus pods funcionan, pero ningún API server acepta su latido.</translation>
    </message>
    <message>
        <source>Nodes of a large cluster</source>
        <translation>Nodos de un clúster grande</translation>
    </message>
    <message>
        <source>Each box is a node, filled as far as its pods have reserved it. Zoom in to see its pods.</source>
        <translation>Cada casilla es un nodo, lleno hasta donde lo han reservado sus pods. Acércate para ver sus pods.</translation>
    </message>
    <message>
        <source>The status shows what the API server says. This node gets no pods and no traffic.</source>
        <translation>El estado indica lo que dice el API server. Este nodo no recibe pods ni tráfico.</translation>
    </message>
    <message>
        <source>Each light is a member: it counts, it waits, or it is off. A line marks the majority (quorum).</source>
        <translation>Cada piloto es un miembro: cuenta, espera o está apagado. Una raya marca la mayoría (quórum).</translation>
    </message>
    <message>
        <source>During an election, each blue light is a vote.</source>
        <translation>Durante una elección, cada piloto azul es un voto.</translation>
    </message>
    <message>
        <source>Faults: click the × to repair one</source>
        <translation>Fallos: pulsa la × para reparar uno</translation>
    </message>
    <message>
        <source>Broken link</source>
        <translation>Enlace roto</translation>
    </message>
    <message>
        <source>It says whom it protects, and whom it lets in or out.</source>
        <translation>Dice a quién protege y a quién deja entrar o salir.</translation>
    </message>
    <message>
        <source>A NetworkPolicy controls the traffic of this pod.</source>
        <translation>Una NetworkPolicy decide sobre el tráfico de este pod.</translation>
    </message>
    <message>
        <source>broken reference</source>
        <translation>referencia rota</translation>
    </message>
    <message>
        <source>Something keeps a container from running. The node&apos;s box says what.</source>
        <translation>Algo impide que un contenedor se ejecute. La caja del nodo dice qué.</translation>
    </message>
    <message>
        <source>pod with a problem</source>
        <translation>pod con problemas</translation>
    </message>
    <message>
        <source>During a rollout each pod shows its version. The newest is full.</source>
        <translation>Durante un rollout cada pod lleva su versión. La más reciente está llena.</translation>
    </message>
    <message>
        <source>It shows its number, which a replacement keeps.</source>
        <translation>Lleva su número, que su sustituto conserva.</translation>
    </message>
    <message>
        <source>In a workload&apos;s box, each hexagon is one of its pods.</source>
        <translation>En la caja de una carga de trabajo, cada hexágono es uno de sus pods.</translation>
    </message>
    <message>
        <source>Each small box is a node. Its base is filled when the pod there is ready.</source>
        <translation>Cada caja pequeña es un nodo. Su base está llena cuando el pod de allí está listo.</translation>
    </message>
    <message>
        <source>Dashed arrow</source>
        <translation>Flecha discontinua</translation>
    </message>
    <message>
        <source>The call is a guess.</source>
        <translation>La llamada es una suposición.</translation>
    </message>
    <message>
        <source>may send requests to</source>
        <translation>quizá envía peticiones a</translation>
    </message>
    <message>
        <source>Light arrow</source>
        <translation>Flecha clara</translation>
    </message>
    <message>
        <source>One object names or owns another.</source>
        <translation>Un objeto nombra a otro o es su dueño.</translation>
    </message>
    <message>
        <source>names or owns</source>
        <translation>nombra o posee</translation>
    </message>
    <message>
        <source>Letter</source>
        <translation>Letra</translation>
    </message>
    <message>
        <source>In a print layout, it replaces the arrows to a Service that most workloads call.</source>
        <translation>En un diseño de impresión, sustituye las flechas hacia un Service al que llaman casi todos.</translation>
    </message>
    <message>
        <source>calls the box with this letter</source>
        <translation>llama a la caja con esta letra</translation>
    </message>
    <message>
        <source>Grey hint</source>
        <translation>Aviso gris</translation>
    </message>
    <message>
        <source>In a print layout, it marks what the manifests name and do not declare.</source>
        <translation>En un diseño de impresión, marca lo que los manifiestos nombran y no declaran.</translation>
    </message>
    <message>
        <source>not declared in these manifests</source>
        <translation>no declarado en estos manifiestos</translation>
    </message>
    <message>
        <source>It is the identity of a pod.</source>
        <translation>Es la identidad de un pod.</translation>
    </message>
    <message>
        <source>It allows requests to the API.</source>
        <translation>Permite peticiones a la API.</translation>
    </message>
    <message>
        <source>It gives a role within one namespace.</source>
        <translation>Concede un rol dentro de un namespace.</translation>
    </message>
    <message>
        <source>It gives a role in all namespaces.</source>
        <translation>Concede un rol en todos los namespaces.</translation>
    </message>
    <message>
        <source>An outline is a pod&apos;s record without a container. It waits for a node, or for its kubelet.</source>
        <translation>Un contorno es el registro de un pod sin contenedor. Espera un nodo, o a su kubelet.</translation>
    </message>
    <message>
        <source>a record, no container</source>
        <translation>un registro, sin contenedor</translation>
    </message>
    <message>
        <source>The Scheduler has just chosen this node.</source>
        <translation>El Scheduler acaba de elegir este nodo.</translation>
    </message>
    <message>
        <source>Starting</source>
        <translation>Arrancando</translation>
    </message>
    <message>
        <source>Its first container runs, and the API server has not heard of that yet.</source>
        <translation>Su primer contenedor funciona, y el API server aún no lo sabe.</translation>
    </message>
    <message>
        <source>No Node, or leaving</source>
        <translation>Sin Node, o saliendo</translation>
    </message>
    <message>
        <source>The machine has no Node record, or is being removed.</source>
        <translation>La máquina no tiene registro de Node, o se está quitando.</translation>
    </message>
</context>
<context>
    <name>SmallForms</name>
    <message>
        <source>Labels</source>
        <translation>Etiquetas</translation>
    </message>
    <message>
        <source>Annotations</source>
        <translation>Anotaciones</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>En el clúster</translation>
    </message>
    <message>
        <source>The cluster reports these facts, so they cannot be edited.</source>
        <translation>El clúster informa de estos datos, así que no se pueden editar.</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>Immutable</source>
        <translation>Inmutable</translation>
    </message>
    <message>
        <source>one node writes</source>
        <translation>un nodo escribe</translation>
    </message>
    <message>
        <source>one pod writes</source>
        <translation>un pod escribe</translation>
    </message>
    <message>
        <source>many nodes read</source>
        <translation>varios nodos leen</translation>
    </message>
    <message>
        <source>many nodes write</source>
        <translation>varios nodos escriben</translation>
    </message>
    <message>
        <source>Access</source>
        <translation>Acceso</translation>
    </message>
    <message>
        <source>Storage class</source>
        <translation>Clase de almacenamiento</translation>
    </message>
    <message>
        <source>Data</source>
        <translation>Datos</translation>
    </message>
    <message>
        <source>Pods read each key as a variable or as a file; Shift+Enter starts a new line.</source>
        <translation>Los pods leen cada clave como variable o como archivo; Mayús+Intro empieza otra línea.</translation>
    </message>
    <message>
        <source>Type values as they are; the form writes them in base64, which hides them from nobody.</source>
        <translation>Escribe los valores tal cual; el formulario los guarda en base64, que no los oculta a nadie.</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tipo</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Tamaño</translation>
    </message>
    <message>
        <source>Volume</source>
        <translation>Volumen</translation>
    </message>
    <message>
        <source>The data of the claim is kept on this volume.</source>
        <translation>Los datos del claim se guardan en este volumen.</translation>
    </message>
    <message>
        <source>keep the data</source>
        <translation>conservar los datos</translation>
    </message>
    <message>
        <source>delete the volume</source>
        <translation>borrar el volumen</translation>
    </message>
    <message>
        <source>When its claim goes</source>
        <translation>Al borrar su claim</translation>
    </message>
    <message>
        <source>A volume that keeps its data is not given to another claim.</source>
        <translation>Un volumen que conserva sus datos no se da a otro claim.</translation>
    </message>
    <message>
        <source>Folder on the node</source>
        <translation>Carpeta en el nodo</translation>
    </message>
    <message>
        <source>Reachable from</source>
        <translation>Accesible desde</translation>
    </message>
    <message>
        <source>Pods that use the volume run only on nodes that match one of these rows.</source>
        <translation>Los pods que usan el volumen solo se ejecutan en nodos que coinciden con una de estas filas.</translation>
    </message>
    <message>
        <source>Fewest pods</source>
        <translation>Mínimo de pods</translation>
    </message>
    <message>
        <source>Most pods</source>
        <translation>Máximo de pods</translation>
    </message>
    <message>
        <source>Seconds before it shrinks</source>
        <translation>Segundos antes de reducir</translation>
    </message>
    <message>
        <source>The load must stay low for this long before pods are taken away.</source>
        <translation>La carga debe seguir baja este tiempo antes de que se quiten pods.</translation>
    </message>
    <message>
        <source>CPU target</source>
        <translation>Objetivo de CPU</translation>
    </message>
    <message>
        <source>Pods are added while they use more than this share of the CPU that they request.</source>
        <translation>Se añaden pods mientras usan más de esta parte de la CPU que piden.</translation>
    </message>
    <message>
        <source>Memory target</source>
        <translation>Objetivo de memoria</translation>
    </message>
    <message>
        <source>Pods are added while they use more than this share of the memory that they request.</source>
        <translation>Se añaden pods mientras usan más de esta parte de la memoria que piden.</translation>
    </message>
    <message>
        <source>Scales</source>
        <translation>Escala</translation>
    </message>
    <message>
        <source>Keep at least</source>
        <translation>Mantener al menos</translation>
    </message>
    <message>
        <source>Or take at most</source>
        <translation>O quitar como mucho</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selector</translation>
    </message>
    <message>
        <source>Protects</source>
        <translation>Protege</translation>
    </message>
    <message>
        <source>The selector finds the pods of these workloads.</source>
        <translation>El selector encuentra los pods de estas cargas de trabajo.</translation>
    </message>
    <message>
        <source>All limits</source>
        <translation>Todos los límites</translation>
    </message>
    <message>
        <source>At most</source>
        <translation>Como mucho</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Pods</translation>
    </message>
    <message>
        <source>The namespace may have this many pods that have not ended.</source>
        <translation>El namespace puede tener estos pods sin terminar.</translation>
    </message>
    <message>
        <source>CPU requested</source>
        <translation>CPU reservada</translation>
    </message>
    <message>
        <source>All pods of the namespace together may request this much CPU.</source>
        <translation>Todos los pods del namespace pueden pedir en total esta CPU.</translation>
    </message>
    <message>
        <source>Memory requested</source>
        <translation>Memoria reservada</translation>
    </message>
    <message>
        <source>All pods of the namespace together may request this much memory.</source>
        <translation>Todos los pods del namespace pueden pedir en total esta memoria.</translation>
    </message>
    <message>
        <source>CPU</source>
        <translation>CPU</translation>
    </message>
    <message>
        <source>The machine is switched off and on, and then reports this many cores.</source>
        <translation>La máquina se apaga y se enciende, y entonces informa de estos núcleos.</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>The machine is switched off and on, and then reports this much memory.</source>
        <translation>La máquina se apaga y se enciende, y entonces informa de esta memoria.</translation>
    </message>
    <message>
        <source>Zone</source>
        <translation>Zona</translation>
    </message>
    <message>
        <source>The machine is switched off, and starts again in this zone.</source>
        <translation>La máquina se apaga y vuelve a arrancar en esta zona.</translation>
    </message>
    <message>
        <source>Cordoned</source>
        <translation>Cordon</translation>
    </message>
    <message>
        <source>Taints</source>
        <translation>Taints</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Clave</translation>
    </message>
    <message>
        <source>Effect</source>
        <translation>Efecto</translation>
    </message>
    <message>
        <source>Once this is on, the data cannot change until the object is recreated.</source>
        <translation>Una vez activado, los datos no cambian hasta que el objeto se crea de nuevo.</translation>
    </message>
</context>
<context>
    <name>Story</name>
    <message>
        <source>A write that has timed out may still be stored later.</source>
        <translation>Una escritura que agota su plazo aún puede guardarse más tarde.</translation>
    </message>
    <message>
        <source>Refused: {cause}.</source>
        <translation>Rechazado: {cause}.</translation>
    </message>
    <message>
        <source>Nothing has changed.</source>
        <translation>No ha cambiado nada.</translation>
    </message>
    <message>
        <source>etcd has no majority (quorum)</source>
        <translation>etcd no tiene mayoría (quórum)</translation>
    </message>
    <message>
        <source>etcd had no leader</source>
        <translation>etcd no tenía líder</translation>
    </message>
    <message>
        <source>etcd&apos;s database is full</source>
        <translation>la base de datos de etcd está llena</translation>
    </message>
    <message>
        <source>no API server is ready</source>
        <translation>ningún API server está listo</translation>
    </message>
    <message>
        <source>kubectl cannot reach the load balancer</source>
        <translation>kubectl no llega al balanceador</translation>
    </message>
    <message>
        <source>your own network cable is out</source>
        <translation>tu propio cable de red está desenchufado</translation>
    </message>
    <message>
        <source>A part of your request has failed.</source>
        <translation>Una parte de tu petición ha fallado.</translation>
    </message>
    <message>
        <source>Your request has failed.</source>
        <translation>Tu petición ha fallado.</translation>
    </message>
    <message>
        <source>The API server warns: {warning}</source>
        <translation>El API server avisa: {warning}</translation>
    </message>
    <message>
        <source>A limit of this model: {lacks}.</source>
        <translation>Un límite de este modelo: {lacks}.</translation>
    </message>
    <message>
        <source>The deletion of {object} is accepted.</source>
        <translation>Se acepta el borrado de {object}.</translation>
    </message>
    <message>
        <source>{object} was already as you ask.</source>
        <translation>{object} ya estaba como pides.</translation>
    </message>
    <message>
        <source>{object} is stored in etcd.</source>
        <translation>El objeto {object} está guardado en etcd.</translation>
    </message>
    <message>
        <source>{name} is still terminating.</source>
        <translation>{name} sigue terminando.</translation>
    </message>
    <message>
        <source>{node} is out of reach, and cannot confirm that its pod has stopped.</source>
        <translation>{node} está fuera de alcance y no puede confirmar que su pod se ha parado.</translation>
    </message>
    <message>
        <source>{name} does not run.</source>
        <translation>{name} no funciona.</translation>
    </message>
    <message>
        <source>The obstacle: {why}.</source>
        <translation>El obstáculo: {why}.</translation>
    </message>
    <message>
        <source>{name} runs.</source>
        <translation>{name} funciona.</translation>
    </message>
    <message>
        <source>{name} has done its work.</source>
        <translation>{name} ha hecho su trabajo.</translation>
    </message>
    <message>
        <source>It has no owner such as a Deployment, so nothing would replace it.</source>
        <translation>No pertenece a un Deployment ni a otro dueño, así que nada lo sustituiría.</translation>
    </message>
    <message>
        <source>Not over yet: {name} still has {n} {n|pod|pods}.</source>
        <translation>Aún no ha terminado: {name} todavía tiene {n} {n|pod|pods}.</translation>
    </message>
    <message>
        <source>{name} is gone.</source>
        <translation>{name} ya no existe.</translation>
    </message>
    <message>
        <source>Its pods lost their owner, so they were deleted too.</source>
        <translation>Sus pods perdieron a su dueño, así que también se borraron.</translation>
    </message>
    <message>
        <source>No desired state asks for it, so nothing replaces it.</source>
        <translation>Ningún estado deseado lo pide, así que nada lo sustituye.</translation>
    </message>
    <message>
        <source>{name} does not get its work done.</source>
        <translation>{name} no logra hacer su trabajo.</translation>
    </message>
    <message>
        <source>{name} is suspended.</source>
        <translation>{name} está suspendido.</translation>
    </message>
    <message>
        <source>The CronJob {name} keeps its schedule.</source>
        <translation>El CronJob {name} sigue su horario.</translation>
    </message>
    <message>
        <source>It creates a Job at each time that fits “{schedule}”.</source>
        <translation>Crea un Job en cada momento que encaja con «{schedule}».</translation>
    </message>
    <message>
        <source>Not over yet: the Job {name} is at work.</source>
        <translation>Aún no ha terminado: el Job {name} está trabajando.</translation>
    </message>
    <message>
        <source>The Job {name} is complete.</source>
        <translation>El Job {name} está completo.</translation>
    </message>
    <message>
        <source>Its pods are kept, so that you can read their logs.</source>
        <translation>Sus pods se conservan para que puedas leer sus logs.</translation>
    </message>
    <message>
        <source>{name} runs {n} of {all} {all|pod|pods}.</source>
        <translation>{name} ejecuta {n} de {all} {all|pod|pods}.</translation>
    </message>
    <message>
        <source>{name} is updated: {n} {n|pod runs|pods run} {image}.</source>
        <translation>{name} está actualizado: {n} {n|pod ejecuta|pods ejecutan} {image}.</translation>
    </message>
    <message>
        <source>At least {least} {least|was|were} available all the time.</source>
        <translation>Siempre hubo al menos {least} {least|disponible|disponibles}.</translation>
    </message>
    <message>
        <source>New pods have replaced the old ones.</source>
        <translation>Los pods nuevos han sustituido a los antiguos.</translation>
    </message>
    <message>
        <source>The kubelet has restarted the container. The pod is the same one.</source>
        <translation>El kubelet ha reiniciado el contenedor. El pod es el mismo.</translation>
    </message>
    <message>
        <source>Kubernetes has not noticed: {name} counts {n} of {all} as Ready.</source>
        <translation>Kubernetes no lo ha notado: {name} cuenta {n} de {all} como Ready.</translation>
    </message>
    <message>
        <source>It learns of a program that hangs only when a probe fails.</source>
        <translation>Solo se entera de que un programa se cuelga cuando falla una sonda.</translation>
    </message>
    <message>
        <source>Its rollout is paused, so a new template waits.</source>
        <translation>Su rollout está en pausa, así que una plantilla nueva espera.</translation>
    </message>
    <message>
        <source>What runs is the desired state. The controllers keep it so.</source>
        <translation>Lo que se ejecuta es el estado deseado. Los controladores lo mantienen así.</translation>
    </message>
    <message>
        <source>Not over yet: {name} still runs {old} old {old|pod|pods}.</source>
        <translation>Aún no ha terminado: {name} todavía ejecuta {old} {old|pod antiguo|pods antiguos}.</translation>
    </message>
    <message>
        <source>The update of {name} is stuck: {old} old {old|pod still serves|pods still serve}.</source>
        <translation>La actualización de {name} está atascada: {old} {old|pod antiguo sigue|pods antiguos siguen} sirviendo.</translation>
    </message>
    <message>
        <source>You asked for {all} {name} pods: {n} {n|runs|run}, and {rest} {rest|does|do} not.</source>
        <translation>Pediste {all} pods de {name}: {n} {n|funciona|funcionan} y {rest} no.</translation>
    </message>
    <message>
        <source>Not over yet: {node} is being drained.</source>
        <translation>Aún no ha terminado: {node} se está drenando.</translation>
    </message>
    <message>
        <source>{n} {n|pod stays|pods stay} on {node}.</source>
        <translation>{n} {n|pod se queda|pods se quedan} en {node}.</translation>
    </message>
    <message>
        <source>The PodDisruptionBudget {budget} allows no loss. Run more pods, or loosen the budget.</source>
        <translation>El PodDisruptionBudget {budget} no permite bajas. Ejecuta más pods o relaja el presupuesto.</translation>
    </message>
    <message>
        <source>{node} is cordoned.</source>
        <translation>{node} está acordonado.</translation>
    </message>
    <message>
        <source>It gets no new pods. Those that are on it keep running.</source>
        <translation>No recibe pods nuevos. Los que ya tiene siguen en marcha.</translation>
    </message>
    <message>
        <source>{node} is drained: {n} {n|pod was|pods were} evicted.</source>
        <translation>{node} está drenado: {n} {n|pod desalojado|pods desalojados}.</translation>
    </message>
    <message>
        <source>All visitors of {name} get an answer.</source>
        <translation>Todos los visitantes de {name} reciben respuesta.</translation>
    </message>
    <message>
        <source>No visitor of {name} gets an answer.</source>
        <translation>Ningún visitante de {name} recibe respuesta.</translation>
    </message>
    <message>
        <source>Some visitors of {name} get no answer.</source>
        <translation>Algunos visitantes de {name} no reciben respuesta.</translation>
    </message>
    <message>
        <source>{n} come each second.</source>
        <translation>Llegan {n} cada segundo.</translation>
    </message>
    <message>
        <source>It has no autoscaler, so its load does not change that number.</source>
        <translation>No tiene autoescalador, así que su carga no cambia ese número.</translation>
    </message>
    <message>
        <source>Its autoscaler has no measurement.</source>
        <translation>Su autoescalador no tiene mediciones.</translation>
    </message>
    <message>
        <source>Its autoscaler last measured {use}, aims at {aim}, and keeps between {least} and {most} pods.</source>
        <translation>Su autoescalador midió {use}, busca {aim} y se mantiene entre {least} y {most} pods.</translation>
    </message>
    <message>
        <source>The request fails.</source>
        <translation>La petición falla.</translation>
    </message>
    <message>
        <source>What comes back is {text}.</source>
        <translation>Lo que vuelve es {text}.</translation>
    </message>
    <message>
        <source>{name} answers after {span}.</source>
        <translation>{name} responde tras {span}.</translation>
    </message>
    <message>
        <source>Every request goes through these steps.</source>
        <translation>Toda petición pasa por estos pasos.</translation>
    </message>
    <message>
        <source>Visitors lost nothing.</source>
        <translation>Los visitantes no perdieron nada.</translation>
    </message>
    <message>
        <source>kubectl waits for the answer.</source>
        <translation>kubectl espera la respuesta.</translation>
    </message>
    <message>
        <source>{n} {n|pod runs|pods run}.</source>
        <translation>{n} {n|pod funciona|pods funcionan}.</translation>
    </message>
    <message>
        <source>This is still broken: {fault}.</source>
        <translation>Esto sigue roto: {fault}.</translation>
    </message>
    <message>
        <source>Some visitors get no answer.</source>
        <translation>Algunos visitantes no reciben respuesta.</translation>
    </message>
    <message>
        <source>The cluster is calm.</source>
        <translation>El clúster está tranquilo.</translation>
    </message>
    <message>
        <source>All visitors get an answer.</source>
        <translation>Todos los visitantes reciben respuesta.</translation>
    </message>
    <message>
        <source>No pod stopped.</source>
        <translation>Ningún pod se paró.</translation>
    </message>
    <message>
        <source>etcd&apos;s leader changed {n} times.</source>
        <translation>El líder de etcd cambió {n} veces.</translation>
    </message>
    <message>
        <source>etcd had a new leader after {span}.</source>
        <translation>etcd tuvo nuevo líder tras {span}.</translation>
    </message>
    <message>
        <source>etcd elected a new leader.</source>
        <translation>etcd eligió un nuevo líder.</translation>
    </message>
    <message>
        <source>A Scheduler took over after {span}.</source>
        <translation>Un Scheduler tomó el relevo tras {span}.</translation>
    </message>
    <message>
        <source>A Controller Manager took over after {span}.</source>
        <translation>Un Controller Manager tomó el relevo tras {span}.</translation>
    </message>
    <message>
        <source>One more lost member would stop etcd.</source>
        <translation>Perder otro miembro pararía etcd.</translation>
    </message>
    <message>
        <source>{n} of {all} members go on.</source>
        <translation>Siguen {n} de {all} miembros.</translation>
    </message>
    <message>
        <source>The old containers run on, unheard: {name} runs {n} times, and the cluster counts {all}.</source>
        <translation>Los contenedores antiguos siguen, aislados: {name} se ejecuta {n} veces y el clúster cuenta {all}.</translation>
    </message>
    <message>
        <source>{n} {n|pod was|pods were} replaced after {span}.</source>
        <translation>{n} {n|pod se sustituyó|pods se sustituyeron} tras {span}.</translation>
    </message>
    <message>
        <source>The load balancer is on neither side, so both reach it.</source>
        <translation>El balanceador no está en ningún lado, y ambos lo alcanzan.</translation>
    </message>
    <message>
        <source>Not over yet: the {process} on {machine} waits for its restart.</source>
        <translation>Aún no ha terminado: el {process} de {machine} espera su reinicio.</translation>
    </message>
    <message>
        <source>Not over yet: the member of {machine} is leaving etcd.</source>
        <translation>Aún no ha terminado: el miembro de {machine} está saliendo de etcd.</translation>
    </message>
    <message>
        <source>The cluster works without you.</source>
        <translation>El clúster funciona sin ti.</translation>
    </message>
    <message>
        <source>It needs kubectl only to hear of changes to the desired state.</source>
        <translation>Solo necesita kubectl para enterarse de los cambios del estado deseado.</translation>
    </message>
    <message>
        <source>The cluster works without {machine}.</source>
        <translation>El clúster funciona sin {machine}.</translation>
    </message>
    <message>
        <source>The {process} on {machine} runs again.</source>
        <translation>El {process} de {machine} vuelve a funcionar.</translation>
    </message>
    <message>
        <source>The cluster works without the {process} on {machine}.</source>
        <translation>El clúster funciona sin el {process} de {machine}.</translation>
    </message>
    <message>
        <source>The cluster works in spite of the fault on {machine}.</source>
        <translation>El clúster funciona pese al fallo de {machine}.</translation>
    </message>
    <message>
        <source>The pods of {machine} were not replaced.</source>
        <translation>Los pods de {machine} no se han sustituido.</translation>
    </message>
    <message>
        <source>Only a pod that is evicted, and has an owner such as a Deployment, gets a replacement.</source>
        <translation>Solo se sustituye un pod desalojado que tenga dueño, como un Deployment.</translation>
    </message>
    <message>
        <source>Not over yet: {machine} is not Ready yet.</source>
        <translation>Aún no ha terminado: {machine} todavía no está Ready.</translation>
    </message>
    <message>
        <source>Its kubelet has to report to the API server first.</source>
        <translation>Antes su kubelet tiene que informar al API server.</translation>
    </message>
    <message>
        <source>{machine} is back.</source>
        <translation>{machine} ha vuelto.</translation>
    </message>
    <message>
        <source>Pods never move. Only new pods will come here.</source>
        <translation>Los pods nunca se mueven. Aquí solo vendrán pods nuevos.</translation>
    </message>
    <message>
        <source>{machine} is back, with {n} {n|pod|pods}.</source>
        <translation>{machine} ha vuelto, con {n} {n|pod|pods}.</translation>
    </message>
    <message>
        <source>Its kubelet runs what the records give to its node.</source>
        <translation>Su kubelet ejecuta lo que los registros asignan a su nodo.</translation>
    </message>
    <message>
        <source>etcd has {n} of {all} {all|member|members}.</source>
        <translation>etcd tiene {n} de {all} {all|miembro|miembros}.</translation>
    </message>
    <message>
        <source>{machine} cannot join.</source>
        <translation>{machine} no puede unirse.</translation>
    </message>
    <message>
        <source>Not over yet: {machine} is joining.</source>
        <translation>Aún no ha terminado: {machine} se está uniendo.</translation>
    </message>
    <message>
        <source>{machine} has joined.</source>
        <translation>{machine} se ha unido.</translation>
    </message>
    <message>
        <source>etcd has {all} {all|member|members}, needs {n}, and can lose {spare}.</source>
        <translation>etcd tiene {all} {all|miembro|miembros}, necesita {n} y puede perder {spare}.</translation>
    </message>
    <message>
        <source>{machine} has taken {n} {n|pod|pods}.</source>
        <translation>{machine} ha acogido {n} {n|pod|pods}.</translation>
    </message>
    <message>
        <source>The Scheduler gave it pods that had no node. Those that ran did not move.</source>
        <translation>El Scheduler le dio pods que no tenían nodo. Los que ya funcionaban no se movieron.</translation>
    </message>
    <message>
        <source>Snapshot {n} holds etcd&apos;s records, and no containers.</source>
        <translation>El Snapshot {n} guarda los registros de etcd, y ningún contenedor.</translation>
    </message>
    <message>
        <source>Now change something, such as deleting a Deployment. Then restore the snapshot.</source>
        <translation>Ahora cambia algo, por ejemplo borra un Deployment. Después restaura el snapshot.</translation>
    </message>
    <message>
        <source>Not over yet: a container of {name} runs without a record.</source>
        <translation>Aún no ha terminado: un contenedor de {name} sigue sin registro.</translation>
    </message>
    <message>
        <source>Its kubelet stops it once it has read the restored records.</source>
        <translation>Su kubelet lo detiene en cuanto lee los registros restaurados.</translation>
    </message>
    <message>
        <source>The records are back.</source>
        <translation>Los registros han vuelto.</translation>
    </message>
    <message>
        <source>The cluster is back at Snapshot {n}.</source>
        <translation>El clúster ha vuelto al Snapshot {n}.</translation>
    </message>
    <message>
        <source>{name} runs {n} of {all}.</source>
        <translation>{name} ejecuta {n} de {all}.</translation>
    </message>
    <message>
        <source>{name} was not in the snapshot, and is gone.</source>
        <translation>{name} no estaba en el snapshot, y ha desaparecido.</translation>
    </message>
    <message>
        <source>Only records came back. Files in volumes were not restored.</source>
        <translation>Solo han vuelto registros. Los archivos de los volúmenes no se restauran.</translation>
    </message>
    <message>
        <source>{n} {n|pod keeps|pods keep} running.</source>
        <translation>{n} {n|pod sigue|pods siguen} en marcha.</translation>
    </message>
    <message>
        <source>Not over yet: no {process} is at work.</source>
        <translation>Aún no ha terminado: ningún {process} trabaja.</translation>
    </message>
    <message>
        <source>Its Lease runs out {n} s after the last renewal. Only then may another one take it.</source>
        <translation>Su Lease caduca {n} s después de la última renovación. Solo entonces puede tomarlo otro.</translation>
    </message>
    <message>
        <source>No Scheduler works: new pods wait.</source>
        <translation>Ningún Scheduler trabaja: los pods nuevos esperan.</translation>
    </message>
    <message>
        <source>Bring one back.</source>
        <translation>Recupera uno.</translation>
    </message>
    <message>
        <source>Check the image&apos;s name.</source>
        <translation>Revisa el nombre de la imagen.</translation>
    </message>
    <message>
        <source>Raise the ResourceQuota, or ask for less.</source>
        <translation>Sube la ResourceQuota o pide menos.</translation>
    </message>
    <message>
        <source>The pod&apos;s logs may say why.</source>
        <translation>Los logs del pod quizá digan por qué.</translation>
    </message>
    <message>
        <source>Let the pod request less.</source>
        <translation>Haz que el pod solicite menos.</translation>
    </message>
    <message>
        <source>Add a worker, or ask for fewer pods.</source>
        <translation>Añade un worker o pide menos pods.</translation>
    </message>
    <message>
        <source>Not over yet: the restore is under way.</source>
        <translation>Aún no ha terminado: la restauración está en curso.</translation>
    </message>
    <message>
        <source>etcd and the API servers stop, and then start again with the old records.</source>
        <translation>etcd y los API servers se paran, y luego arrancan con los registros antiguos.</translation>
    </message>
    <message>
        <source>No member of etcd works: nothing can change.</source>
        <translation>Ningún miembro de etcd funciona: nada puede cambiar.</translation>
    </message>
    <message>
        <source>{n} of {all} etcd members {n|is|are} no majority: nothing can change.</source>
        <translation>{n} de {all} miembros de etcd no {n|es|son} mayoría: nada puede cambiar.</translation>
    </message>
    <message>
        <source>etcd is full and refuses writes.</source>
        <translation>etcd está lleno y rechaza las escrituras.</translation>
    </message>
    <message>
        <source>You can still read. Repair the fault to write again.</source>
        <translation>Aún puedes leer. Repara el fallo para volver a escribir.</translation>
    </message>
    <message>
        <source>No API server works: nothing can change.</source>
        <translation>Ningún API server funciona: nada puede cambiar.</translation>
    </message>
    <message>
        <source>Only an API server may read and write etcd.</source>
        <translation>Solo un API server puede leer y escribir en etcd.</translation>
    </message>
    <message>
        <source>Not over yet: etcd has no leader.</source>
        <translation>Aún no ha terminado: etcd no tiene líder.</translation>
    </message>
    <message>
        <source>Its members wait for their election timeout. Until they vote, no record can change.</source>
        <translation>Sus miembros esperan su plazo de elección. Hasta que voten, ningún registro puede cambiar.</translation>
    </message>
    <message>
        <source>Every workload is down: no worker is left.</source>
        <translation>Todas las cargas están caídas: no queda ningún worker.</translation>
    </message>
    <message>
        <source>etcd still has the desired state. Switch a worker on, or add one.</source>
        <translation>etcd conserva el estado deseado. Enciende un worker o añade uno.</translation>
    </message>
    <message>
        <source>Not over yet: {node} is silent, but still counts as Ready.</source>
        <translation>Aún no ha terminado: {node} calla, pero aún cuenta como Ready.</translation>
    </message>
    <message>
        <source>The Controller Manager waits until it has missed the heartbeats for {n} s.</source>
        <translation>El Controller Manager espera hasta llevar {n} s sin recibir sus latidos.</translation>
    </message>
    <message>
        <source>Not over yet: pods of a machine that is gone still have records.</source>
        <translation>Aún no ha terminado: quedan registros de pods de una máquina que ya no está.</translation>
    </message>
    <message>
        <source>The Controller Manager deletes them after a wait. Only then are they replaced.</source>
        <translation>El Controller Manager los borra tras una espera. Solo entonces se sustituyen.</translation>
    </message>
    <message>
        <source>Not over yet: the pods of {node} wait to be evicted.</source>
        <translation>Aún no ha terminado: los pods de {node} esperan su desalojo.</translation>
    </message>
    <message>
        <source>A StatefulSet replaces {pod} only when {node} confirms its end. Bring it back, or delete its Node.</source>
        <translation>Un StatefulSet solo sustituye {pod} cuando {node} confirma su fin. Recupéralo o borra su Node.</translation>
    </message>
    <message>
        <source>Its rollout is paused. Resume it.</source>
        <translation>Su rollout está en pausa. Reanúdalo.</translation>
    </message>
    <message>
        <source>The cluster is still reconciling it with the desired state.</source>
        <translation>El clúster aún lo está reconciliando con el estado deseado.</translation>
    </message>
    <message>
        <source>You deploy {name}</source>
        <translation>Despliegas {name}</translation>
    </message>
    <message>
        <source>[You] ask for {replicas} {name} {replicas|pod|pods}.</source>
        <translation>[Tú] pides {replicas} {replicas|pod|pods} de {name}.</translation>
    </message>
    <message>
        <source>The API server stores this desired state in etcd. Nothing new runs yet.</source>
        <translation>El API server guarda este estado deseado en etcd. Aún no se ejecuta nada nuevo.</translation>
    </message>
    <message>
        <source>You ask for {to} {name} {to|pod|pods}</source>
        <translation>Pides {to} {to|pod|pods} de {name}</translation>
    </message>
    <message>
        <source>[You] ask for {to} {name} {to|pod|pods}.</source>
        <translation>[Tú] pides {to} {to|pod|pods} de {name}.</translation>
    </message>
    <message>
        <source>{to}, not {from}</source>
        <translation>{to}, no {from}</translation>
    </message>
    <message>
        <source>You change the image</source>
        <translation>Cambias la imagen</translation>
    </message>
    <message>
        <source>[You] ask that {name} run {image}.</source>
        <translation>[Tú] pides que {name} ejecute {image}.</translation>
    </message>
    <message>
        <source>another image</source>
        <translation>otra imagen</translation>
    </message>
    <message>
        <source>You delete {name}</source>
        <translation>Borras {name}</translation>
    </message>
    <message>
        <source>[You] delete the {kind} {name}.</source>
        <translation>[Tú] borras {name} ({kind}).</translation>
    </message>
    <message>
        <source>delete {name}</source>
        <translation>borra {name}</translation>
    </message>
    <message>
        <source>You create a pod</source>
        <translation>Creas un pod</translation>
    </message>
    <message>
        <source>[You] create the pod {name}.</source>
        <translation>[Tú] creas el pod {name}.</translation>
    </message>
    <message>
        <source>a new pod</source>
        <translation>un pod nuevo</translation>
    </message>
    <message>
        <source>new pod {name}</source>
        <translation>pod nuevo {name}</translation>
    </message>
    <message>
        <source>You delete a pod</source>
        <translation>Borras un pod</translation>
    </message>
    <message>
        <source>[You] delete a pod of {workload}.</source>
        <translation>[Tú] borras un pod de {workload}.</translation>
    </message>
    <message>
        <source>delete it</source>
        <translation>bórralo</translation>
    </message>
    <message>
        <source>{workload} pod: Terminating</source>
        <translation>pod de {workload}: Terminating</translation>
    </message>
    <message>
        <source>Its record leaves etcd at once, without waiting for a kubelet.</source>
        <translation>Su registro sale de etcd en el acto, sin esperar a ningún kubelet.</translation>
    </message>
    <message>
        <source>You cordon {name}</source>
        <translation>Acordonas {name}</translation>
    </message>
    <message>
        <source>[You] cordon {name}.</source>
        <translation>[Tú] acordonas {name} (cordon).</translation>
    </message>
    <message>
        <source>Its record now tells the Scheduler to put no new pod there.</source>
        <translation>Su registro dice ahora al Scheduler que no ponga allí pods nuevos.</translation>
    </message>
    <message>
        <source>no new pods</source>
        <translation>sin pods nuevos</translation>
    </message>
    <message>
        <source>You send a request</source>
        <translation>Envías una petición</translation>
    </message>
    <message>
        <source>[You] ask the cluster: {act}.</source>
        <translation>[Tú] pides al clúster: {act}.</translation>
    </message>
    <message>
        <source>The API server checks the request and keeps the result in etcd, as desired state.</source>
        <translation>El API server comprueba la petición y guarda el resultado en etcd, como estado deseado.</translation>
    </message>
    <message>
        <source>your request</source>
        <translation>tu petición</translation>
    </message>
    <message>
        <source>Visitors come</source>
        <translation>Llegan visitantes</translation>
    </message>
    <message>
        <source>[You] send visitors to {where}.</source>
        <translation>[Tú] envías visitantes a {where}.</translation>
    </message>
    <message>
        <source>They send {count} {count|request|requests} a second. Only Ready pods get them.</source>
        <translation>Envían {count} {count|petición|peticiones} por segundo. Solo las reciben los pods Ready.</translation>
    </message>
    <message>
        <source>You change the load</source>
        <translation>Cambias la carga</translation>
    </message>
    <message>
        <source>[You] set the load of {workload} to {cpu}m of CPU.</source>
        <translation>[Tú] pones la carga de {workload} en {cpu}m de CPU.</translation>
    </message>
    <message>
        <source>1000m is one whole CPU.</source>
        <translation>1000m es una CPU entera.</translation>
    </message>
    <message>
        <source>A program hangs</source>
        <translation>Un programa se cuelga</translation>
    </message>
    <message>
        <source>[You] make a program of {workload} stop answering.</source>
        <translation>[Tú] haces que un programa de {workload} deje de responder.</translation>
    </message>
    <message>
        <source>Its container still runs. Only a health check (probe) can tell Kubernetes.</source>
        <translation>Su contenedor sigue en marcha. Solo una sonda (probe) puede avisar a Kubernetes.</translation>
    </message>
    <message>
        <source>A program crashes</source>
        <translation>Un programa se cae</translation>
    </message>
    <message>
        <source>[You] crash a program of {workload}.</source>
        <translation>[Tú] tumbas un programa de {workload}.</translation>
    </message>
    <message>
        <source>Its container ends with it. The pod&apos;s record is not touched.</source>
        <translation>Su contenedor termina con él. El registro del pod no se toca.</translation>
    </message>
    <message>
        <source>You: {text}</source>
        <translation>Tú: {text}</translation>
    </message>
    <message>
        <source>[You] did this: {text}.</source>
        <translation>[Tú] has hecho esto: {text}.</translation>
    </message>
    <message>
        <source>Work on {machine}</source>
        <translation>Trabajo en {machine}</translation>
    </message>
    <message>
        <source>[You] work on {machine}.</source>
        <translation>[Tú] trabajas en {machine}.</translation>
    </message>
    <message>
        <source>The result: {text}.</source>
        <translation>El resultado: {text}.</translation>
    </message>
    <message>
        <source>{machine} loses power</source>
        <translation>{machine} se apaga</translation>
    </message>
    <message>
        <source>[You] cut the power of {machine}.</source>
        <translation>[Tú] cortas la corriente de {machine}.</translation>
    </message>
    <message>
        <source>Its containers stop at once. Nobody tells the control plane, so its record still says Ready.</source>
        <translation>Sus contenedores se paran en el acto. Nadie avisa al control plane: su registro aún dice Ready.</translation>
    </message>
    <message>
        <source>Every program on it stops at once. The other machines notice only its silence.</source>
        <translation>Todos sus programas se paran en el acto. Las demás máquinas solo notan su silencio.</translation>
    </message>
    <message>
        <source>{machine} is cut off</source>
        <translation>{machine} queda aislada</translation>
    </message>
    <message>
        <source>[You] pull the cable of {machine}.</source>
        <translation>[Tú] desenchufas el cable de {machine}.</translation>
    </message>
    <message>
        <source>The network is split</source>
        <translation>La red se divide</translation>
    </message>
    <message>
        <source>[You] split the network (a partition).</source>
        <translation>[Tú] divides la red (una partición).</translation>
    </message>
    <message>
        <source>A fault on {machine}</source>
        <translation>Un fallo en {machine}</translation>
    </message>
    <message>
        <source>[You] cause a fault: {text}.</source>
        <translation>[Tú] provocas un fallo: {text}.</translation>
    </message>
    <message>
        <source>It lasts until you click its ×.</source>
        <translation>Dura hasta que pulses su ×.</translation>
    </message>
    <message>
        <source>A process crashes</source>
        <translation>Un proceso se cae</translation>
    </message>
    <message>
        <source>[You] crash the {process} on {machine}.</source>
        <translation>[Tú] tumbas el {process} de {machine}.</translation>
    </message>
    <message>
        <source>What it had in memory is gone. Its machine keeps running.</source>
        <translation>Lo que tenía en memoria se pierde. Su máquina sigue en marcha.</translation>
    </message>
    <message>
        <source>{machine} has power</source>
        <translation>{machine} se enciende</translation>
    </message>
    <message>
        <source>[You] switch {machine} on.</source>
        <translation>[Tú] enciendes {machine}.</translation>
    </message>
    <message>
        <source>Its programs start again, with what is on its disk.</source>
        <translation>Sus programas arrancan de nuevo, con lo que hay en su disco.</translation>
    </message>
    <message>
        <source>{machine} is connected</source>
        <translation>{machine} se conecta</translation>
    </message>
    <message>
        <source>[You] plug {machine} in again.</source>
        <translation>[Tú] vuelves a enchufar {machine}.</translation>
    </message>
    <message>
        <source>Its programs can now catch up on what they missed.</source>
        <translation>Sus programas ya pueden ponerse al día de lo que se perdieron.</translation>
    </message>
    <message>
        <source>The network is repaired</source>
        <translation>La red se repara</translation>
    </message>
    <message>
        <source>[You] repair the network.</source>
        <translation>[Tú] reparas la red.</translation>
    </message>
    <message>
        <source>Messages get through again where they were lost.</source>
        <translation>Los mensajes vuelven a pasar por donde se perdían.</translation>
    </message>
    <message>
        <source>A fault is repaired</source>
        <translation>Se repara un fallo</translation>
    </message>
    <message>
        <source>[You] repair the fault on {machine}.</source>
        <translation>[Tú] reparas el fallo de {machine}.</translation>
    </message>
    <message>
        <source>The autoscaler adds a worker</source>
        <translation>El autoescalador añade un worker</translation>
    </message>
    <message>
        <source>The cluster autoscaler adds [{machine}].</source>
        <translation>El autoescalador del clúster añade [{machine}].</translation>
    </message>
    <message>
        <source>It has seen pods that fit on no node.</source>
        <translation>Ha visto pods que no caben en ningún nodo.</translation>
    </message>
    <message>
        <source>You add {machine}</source>
        <translation>Añades {machine}</translation>
    </message>
    <message>
        <source>[You] add the machine {machine}.</source>
        <translation>[Tú] añades la máquina {machine}.</translation>
    </message>
    <message>
        <source>The cluster knows nothing of it until its kubelet registers it as a Node.</source>
        <translation>El clúster no sabe de ella hasta que su kubelet la registra como Node.</translation>
    </message>
    <message>
        <source>Its programs start, and join those that are already there.</source>
        <translation>Sus programas arrancan y se unen a los que ya hay.</translation>
    </message>
    <message>
        <source>You remove {machine}</source>
        <translation>Quitas {machine}</translation>
    </message>
    <message>
        <source>[You] remove {machine}.</source>
        <translation>[Tú] quitas {machine}.</translation>
    </message>
    <message>
        <source>First its member has to leave etcd, and the other members must agree.</source>
        <translation>Antes su miembro debe salir de etcd, y los demás miembros deben aceptarlo.</translation>
    </message>
    <message>
        <source>It goes with its disk, and with all that ran on it.</source>
        <translation>Se va con su disco y con todo lo que se ejecutaba en ella.</translation>
    </message>
    <message>
        <source>A snapshot copies the records</source>
        <translation>Un snapshot copia los registros</translation>
    </message>
    <message>
        <source>[etcd] copies its records into Snapshot {number}.</source>
        <translation>[etcd] copia sus registros en el Snapshot {number}.</translation>
    </message>
    <message>
        <source>A snapshot holds the desired state. It holds no containers, and no files from volumes.</source>
        <translation>Un snapshot guarda el estado deseado. No guarda contenedores ni archivos de volúmenes.</translation>
    </message>
    <message>
        <source>a copy of every record</source>
        <translation>una copia de cada registro</translation>
    </message>
    <message>
        <source>You load a snapshot</source>
        <translation>Cargas un snapshot</translation>
    </message>
    <message>
        <source>[You] load Snapshot {number} from a file.</source>
        <translation>[Tú] cargas el Snapshot {number} de un archivo.</translation>
    </message>
    <message>
        <source>It changes nothing until you restore it.</source>
        <translation>No cambia nada hasta que la restaures.</translation>
    </message>
    <message>
        <source>You begin the restore</source>
        <translation>Empiezas la restauración</translation>
    </message>
    <message>
        <source>[You] restore Snapshot {number}.</source>
        <translation>[Tú] restauras el Snapshot {number}.</translation>
    </message>
    <message>
        <source>The old records go back</source>
        <translation>Vuelven los registros antiguos</translation>
    </message>
    <message>
        <source>[Snapshot {number}] replaces the records. No container has changed.</source>
        <translation>El [Snapshot {number}] sustituye los registros. Ningún contenedor cambia.</translation>
    </message>
    <message>
        <source>the same copy for every member</source>
        <translation>la misma copia para cada miembro</translation>
    </message>
    <message>
        <source>A member hears no leader</source>
        <translation>Un miembro no oye al líder</translation>
    </message>
    <message>
        <source>[etcd] on {machine} hears nothing from a leader.</source>
        <translation>[etcd] en {machine} no oye a ningún líder.</translation>
    </message>
    <message>
        <source>Each member waits a random time, and then asks for votes. Its wait has ended.</source>
        <translation>Cada miembro espera un tiempo al azar y luego pide votos. Su espera ha terminado.</translation>
    </message>
    <message>
        <source>no heartbeat</source>
        <translation>sin latido</translation>
    </message>
    <message>
        <source>A new leader is elected</source>
        <translation>Se elige un nuevo líder</translation>
    </message>
    <message>
        <source>[etcd] on {machine} elects itself.</source>
        <translation>[etcd] en {machine} se elige a sí mismo.</translation>
    </message>
    <message>
        <source>It is the only member, so its own vote is a majority. Records can change again.</source>
        <translation>Es el único miembro, así que su voto es mayoría. Los registros pueden volver a cambiar.</translation>
    </message>
    <message>
        <source>[etcd] on {machine} wins the election with {votes} votes.</source>
        <translation>[etcd] en {machine} gana la elección con {votes} votos.</translation>
    </message>
    <message>
        <source>gives its vote</source>
        <translation>da su voto</translation>
    </message>
    <message>
        <source>The leader steps down</source>
        <translation>El líder renuncia</translation>
    </message>
    <message>
        <source>[etcd] on {machine} steps down as leader.</source>
        <translation>[etcd] en {machine} deja de ser líder.</translation>
    </message>
    <message>
        <source>It hears from no majority, so it could not get any change confirmed.</source>
        <translation>No oye a una mayoría, así que no lograría confirmar ningún cambio.</translation>
    </message>
    <message>
        <source>A member catches up</source>
        <translation>Un miembro se pone al día</translation>
    </message>
    <message>
        <source>[etcd] on {machine} follows the leader on {leader}.</source>
        <translation>[etcd] en {machine} sigue al líder de {leader}.</translation>
    </message>
    <message>
        <source>It copies the changes that it missed. A member that returns does not take the lead back.</source>
        <translation>Copia los cambios que se perdió. Un miembro que vuelve no recupera el liderazgo.</translation>
    </message>
    <message>
        <source>what it missed</source>
        <translation>lo que se perdió</translation>
    </message>
    <message>
        <source>A learner joins etcd</source>
        <translation>Un aprendiz entra en etcd</translation>
    </message>
    <message>
        <source>[etcd]&apos;s leader takes {member} in as a learner.</source>
        <translation>El líder de [etcd] admite a {member} como aprendiz.</translation>
    </message>
    <message>
        <source>A learner copies all records first, and has no vote yet.</source>
        <translation>Un aprendiz copia primero todos los registros, y aún no vota.</translation>
    </message>
    <message>
        <source>The new member may vote</source>
        <translation>El nuevo miembro ya vota</translation>
    </message>
    <message>
        <source>[etcd]&apos;s leader gives {member} a vote.</source>
        <translation>El líder de [etcd] concede el voto a {member}.</translation>
    </message>
    <message>
        <source>A change now needs {quorum} of {voters} {voters|vote|votes}.</source>
        <translation>Un cambio necesita ahora {quorum} de {voters} {voters|voto|votos}.</translation>
    </message>
    <message>
        <source>A member leaves etcd</source>
        <translation>Un miembro sale de etcd</translation>
    </message>
    <message>
        <source>[etcd]&apos;s leader lets {member} go.</source>
        <translation>El líder de [etcd] deja marchar a {member}.</translation>
    </message>
    <message>
        <source>A Scheduler takes the Lease</source>
        <translation>Un Scheduler toma el Lease</translation>
    </message>
    <message>
        <source>The [{process}] on {machine} takes the Lease and starts to work.</source>
        <translation>El [{process}] de {machine} toma el Lease y empieza a trabajar.</translation>
    </message>
    <message>
        <source>A Lease is a record that says who may work. Its last holder had stopped renewing it.</source>
        <translation>Un Lease es un registro que dice quién puede trabajar. Su último titular dejó de renovarlo.</translation>
    </message>
    <message>
        <source>writes its own name</source>
        <translation>escribe su nombre</translation>
    </message>
    <message>
        <source>The controllers&apos; Lease is taken</source>
        <translation>Se toma el Lease de los controladores</translation>
    </message>
    <message>
        <source>Only the holder of this Lease reconciles, so that no pod is replaced twice.</source>
        <translation>Solo reconcilia el titular de este Lease, para que ningún pod se sustituya dos veces.</translation>
    </message>
    <message>
        <source>A Lease cannot be renewed</source>
        <translation>Un Lease no se puede renovar</translation>
    </message>
    <message>
        <source>The [{process}] on {machine} stops working.</source>
        <translation>El [{process}] de {machine} deja de trabajar.</translation>
    </message>
    <message>
        <source>It could not renew its Lease in etcd. Without the Lease it may not act.</source>
        <translation>No pudo renovar su Lease en etcd. Sin el Lease no puede actuar.</translation>
    </message>
    <message>
        <source>The process starts again</source>
        <translation>El proceso arranca de nuevo</translation>
    </message>
    <message>
        <source>The [{process}] on {machine} starts again.</source>
        <translation>El [{process}] de {machine} arranca de nuevo.</translation>
    </message>
    <message>
        <source>{name} is marked NotReady</source>
        <translation>{name} pasa a NotReady</translation>
    </message>
    <message>
        <source>The [Controller Manager] marks {name} as NotReady.</source>
        <translation>El [Controller Manager] marca {name} como NotReady.</translation>
    </message>
    <message>
        <source>writes “NotReady”</source>
        <translation>escribe «NotReady»</translation>
    </message>
    <message>
        <source>{name} is Ready</source>
        <translation>{name} está Ready</translation>
    </message>
    <message>
        <source>The [kubelet] of {name} reports that its node is Ready.</source>
        <translation>El [kubelet] de {name} informa de que su nodo está Ready.</translation>
    </message>
    <message>
        <source>The Scheduler puts pods only on nodes that are Ready.</source>
        <translation>El Scheduler solo pone pods en nodos que están Ready.</translation>
    </message>
    <message>
        <source>writes “Ready”</source>
        <translation>escribe «Ready»</translation>
    </message>
    <message>
        <source>The autoscaler asks for {to}</source>
        <translation>El autoescalador pide {to}</translation>
    </message>
    <message>
        <source>The [Controller Manager]&apos;s autoscaler asks for {to} {name} {to|pod|pods}.</source>
        <translation>El autoescalador del [Controller Manager] pide {to} {to|pod|pods} de {name}.</translation>
    </message>
    <message>
        <source>It compares the measured load with its target, and changes only the desired state.</source>
        <translation>Compara la carga medida con su objetivo, y solo cambia el estado deseado.</translation>
    </message>
    <message>
        <source>A budget holds a pod</source>
        <translation>Un presupuesto retiene un pod</translation>
    </message>
    <message>
        <source>[You] may not evict the next pod of {node} yet.</source>
        <translation>[Tú] aún no puedes desalojar el siguiente pod de {node}.</translation>
    </message>
    <message>
        <source>The PodDisruptionBudget {budget} allows no further loss now. The drain tries again.</source>
        <translation>El PodDisruptionBudget {budget} no permite ahora más bajas. El drenado lo reintenta.</translation>
    </message>
    <message>
        <source>You evict a pod</source>
        <translation>Desalojas un pod</translation>
    </message>
    <message>
        <source>[You] evict a pod of {workload} from {node}.</source>
        <translation>[Tú] desalojas de {node} un pod de {workload}.</translation>
    </message>
    <message>
        <source>To evict is to delete: a pod never moves. We follow this one.</source>
        <translation>Desalojar es borrar: un pod nunca se mueve. Seguimos a este.</translation>
    </message>
    <message>
        <source>evict it</source>
        <translation>desalójalo</translation>
    </message>
    <message>
        <source>A pod is evicted</source>
        <translation>Se desaloja un pod</translation>
    </message>
    <message>
        <source>The [Controller Manager] evicts a pod of {workload} from {node}.</source>
        <translation>El [Controller Manager] desaloja de {node} un pod de {workload}.</translation>
    </message>
    <message>
        <source>marks its record</source>
        <translation>marca su registro</translation>
    </message>
    <message>
        <source>A lost pod is deleted</source>
        <translation>Se borra un pod perdido</translation>
    </message>
    <message>
        <source>Its node {node} no longer exists.</source>
        <translation>Su nodo {node} ya no existe.</translation>
    </message>
    <message>
        <source>deletes a record</source>
        <translation>borra un registro</translation>
    </message>
    <message>
        <source>A pod is deleted</source>
        <translation>Se borra un pod</translation>
    </message>
    <message>
        <source>The [Controller Manager] deletes a pod of {workload}.</source>
        <translation>El [Controller Manager] borra un pod de {workload}.</translation>
    </message>
    <message>
        <source>It reconciles: the desired state has no place for this pod any more.</source>
        <translation>Reconcilia: el estado deseado ya no tiene sitio para este pod.</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} stops a container of {workload}.</source>
        <translation>El [kubelet] de {node} detiene un contenedor de {workload}.</translation>
    </message>
    <message>
        <source>stop this pod</source>
        <translation>para este pod</translation>
    </message>
    <message>
        <source>A kubelet stops {workload}</source>
        <translation>Un kubelet detiene {workload}</translation>
    </message>
    <message>
        <source>A kubelet reconciles its node: it stops what has no record.</source>
        <translation>Un kubelet reconcilia su nodo: detiene lo que no tiene registro.</translation>
    </message>
    <message>
        <source>no record of it</source>
        <translation>no tiene registro</translation>
    </message>
    <message>
        <source>A new pod gets a record</source>
        <translation>Un pod nuevo recibe un registro</translation>
    </message>
    <message>
        <source>It writes only a record. We follow this pod.</source>
        <translation>Solo escribe un registro. Seguimos a este pod.</translation>
    </message>
    <message>
        <source>creates a record</source>
        <translation>crea un registro</translation>
    </message>
    <message>
        <source>The [Controller Manager] creates a pod of {workload}.</source>
        <translation>El [Controller Manager] crea un pod de {workload}.</translation>
    </message>
    <message>
        <source>It reconciles: the desired state asks for a pod that is not there. It writes only a record.</source>
        <translation>Reconcilia: el estado deseado pide un pod que no existe. Solo escribe un registro.</translation>
    </message>
    <message>
        <source>No node fits</source>
        <translation>Ningún nodo sirve</translation>
    </message>
    <message>
        <source>The [Scheduler] finds no node for the pod.</source>
        <translation>El [Scheduler] no encuentra nodo para el pod.</translation>
    </message>
    <message>
        <source>The pod stays a record (Pending). The Scheduler tries again when the cluster changes.</source>
        <translation>El pod se queda en registro (Pending). El Scheduler lo reintenta cuando cambia el clúster.</translation>
    </message>
    <message>
        <source>The Scheduler picks {node}</source>
        <translation>El Scheduler elige {node}</translation>
    </message>
    <message>
        <source>The [Scheduler] picks {node} for the {workload} pod.</source>
        <translation>El [Scheduler] elige {node} para el pod de {workload}.</translation>
    </message>
    <message>
        <source>writes “{node}”</source>
        <translation>escribe «{node}»</translation>
    </message>
    <message>
        <source>{workload} pod: on {node}</source>
        <translation>pod de {workload}: en {node}</translation>
    </message>
    <message>
        <source>A kubelet starts {workload}</source>
        <translation>Un kubelet arranca {workload}</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} starts a container of {workload}.</source>
        <translation>El [kubelet] de {node} arranca un contenedor de {workload}.</translation>
    </message>
    <message>
        <source>A kubelet reconciles its node: it starts what has a record. The container is a new one.</source>
        <translation>Un kubelet reconcilia su nodo: arranca lo que tiene registro. El contenedor es nuevo.</translation>
    </message>
    <message>
        <source>a pod for you</source>
        <translation>un pod para ti</translation>
    </message>
    <message>
        <source>The kubelet starts the pod</source>
        <translation>El kubelet arranca el pod</translation>
    </message>
    <message>
        <source>The kubelet restarts it</source>
        <translation>El kubelet lo reinicia</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} restarts a container of {workload}.</source>
        <translation>El [kubelet] de {node} reinicia un contenedor de {workload}.</translation>
    </message>
    <message>
        <source>It is the same pod on the same node. No controller and no Scheduler is needed for that.</source>
        <translation>Es el mismo pod en el mismo nodo. Para eso no hacen falta controladores ni Scheduler.</translation>
    </message>
    <message>
        <source>The image does not come</source>
        <translation>La imagen no llega</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} cannot download (pull) {image}.</source>
        <translation>El [kubelet] de {node} no puede descargar {image}.</translation>
    </message>
    <message>
        <source>Without its image no container starts. The kubelet tries again, and waits longer each time.</source>
        <translation>Sin su imagen no arranca ningún contenedor. El kubelet lo reintenta, y cada vez espera más.</translation>
    </message>
    <message>
        <source>The kubelet refuses the pod</source>
        <translation>El kubelet rechaza el pod</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} refuses the pod ({reason}).</source>
        <translation>El [kubelet] de {node} rechaza el pod ({reason}).</translation>
    </message>
    <message>
        <source>A kubelet checks for itself whether a pod fits its node.</source>
        <translation>Un kubelet comprueba por sí mismo si un pod cabe en su nodo.</translation>
    </message>
    <message>
        <source>A container ends</source>
        <translation>Un contenedor termina</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} sees a container of {workload} end.</source>
        <translation>El [kubelet] de {node} ve terminar un contenedor de {workload}.</translation>
    </message>
    <message>
        <source>Its exit code is {code} ({reason}). The pod&apos;s record stays.</source>
        <translation>Su código de salida es {code} ({reason}). El registro del pod se queda.</translation>
    </message>
    <message>
        <source>A health check fails</source>
        <translation>Falla una sonda</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} gets no good answer from {workload}.</source>
        <translation>El [kubelet] de {node} no recibe buena respuesta de {workload}.</translation>
    </message>
    <message>
        <source>The readiness probe fails, so the pod gets no requests until it passes again.</source>
        <translation>La sonda de readiness falla, y el pod no recibe peticiones hasta que vuelva a superarla.</translation>
    </message>
    <message>
        <source>A call behind it fails</source>
        <translation>Falla una llamada interna</translation>
    </message>
    <message>
        <source>[{from}] calls {name} in turn, and that fails.</source>
        <translation>[{from}] llama a su vez a {name}, y eso falla.</translation>
    </message>
    <message>
        <source>The cause: {text}.</source>
        <translation>La causa: {text}.</translation>
    </message>
    <message>
        <source>Where is {name}?</source>
        <translation>¿Dónde está {name}?</translation>
    </message>
    <message>
        <source>The name [{name}] leads to {address}.</source>
        <translation>El nombre [{name}] lleva a {address}.</translation>
    </message>
    <message>
        <source>Visitors from outside come in at this address.</source>
        <translation>Los visitantes de fuera entran por esta dirección.</translation>
    </message>
    <message>
        <source>The request for [{name}] meets a router&apos;s rules.</source>
        <translation>La petición a [{name}] pasa por las reglas de un router.</translation>
    </message>
    <message>
        <source>[{from}] looks for {name}: {text}.</source>
        <translation>[{from}] busca {name}: {text}.</translation>
    </message>
    <message>
        <source>No Service has this address.</source>
        <translation>Ningún Service tiene esta dirección.</translation>
    </message>
    <message>
        <source>This address belongs to the Service, not to a pod.</source>
        <translation>Esta dirección es del Service, no de un pod.</translation>
    </message>
    <message>
        <source>Without an address nothing is sent.</source>
        <translation>Sin dirección no se envía nada.</translation>
    </message>
    <message>
        <source>Which pod gets it?</source>
        <translation>¿Qué pod la recibe?</translation>
    </message>
    <message>
        <source>The request goes to [{address}].</source>
        <translation>La petición va a [{address}].</translation>
    </message>
    <message>
        <source>No pod has this address.</source>
        <translation>Ningún pod tiene esta dirección.</translation>
    </message>
    <message>
        <source>The request goes straight to a pod of [{workload}].</source>
        <translation>La petición va directa a un pod de [{workload}].</translation>
    </message>
    <message>
        <source>No Service picks one for it.</source>
        <translation>Ningún Service lo elige por ella.</translation>
    </message>
    <message>
        <source>[{node}] picks a ready pod (endpoint) out of {count}.</source>
        <translation>[{node}] elige un pod listo (endpoint) de entre {count}.</translation>
    </message>
    <message>
        <source>A Service is a rule on every worker, not a machine.</source>
        <translation>Un Service es una regla en cada worker, no una máquina.</translation>
    </message>
    <message>
        <source>[{node}] has no pod (endpoint) for this request.</source>
        <translation>[{node}] no tiene pod (endpoint) para esta petición.</translation>
    </message>
    <message>
        <source>So it refuses the request at once.</source>
        <translation>Así que rechaza la petición en el acto.</translation>
    </message>
    <message>
        <source>Is that allowed?</source>
        <translation>¿Está permitido?</translation>
    </message>
    <message>
        <source>The NetworkPolicy [{policy}] lets the request pass.</source>
        <translation>La NetworkPolicy [{policy}] deja pasar la petición.</translation>
    </message>
    <message>
        <source>It blocks whatever no rule allows.</source>
        <translation>Bloquea todo lo que ninguna regla permite.</translation>
    </message>
    <message>
        <source>The request from [{node}] is allowed.</source>
        <translation>La petición desde [{node}] está permitida.</translation>
    </message>
    <message>
        <source>No NetworkPolicy holds it back.</source>
        <translation>Ninguna NetworkPolicy la retiene.</translation>
    </message>
    <message>
        <source>The NetworkPolicy [{policy}] blocks the request.</source>
        <translation>La NetworkPolicy [{policy}] bloquea la petición.</translation>
    </message>
    <message>
        <source>The sender is not told, and keeps waiting.</source>
        <translation>Nadie avisa al remitente, que sigue esperando.</translation>
    </message>
    <message>
        <source>The records change, and the containers follow. The snapshot stays as it was.</source>
        <translation>Los registros cambian, y los contenedores los siguen. El snapshot queda como estaba.</translation>
    </message>
    <message>
        <source>etcd member</source>
        <translation>miembro de etcd</translation>
    </message>
    <message>
        <source>API server</source>
        <translation>API server</translation>
    </message>
    <message>
        <source>load balancer</source>
        <translation>balanceador</translation>
    </message>
    <message>
        <source>less than 1 s</source>
        <translation>menos de 1 s</translation>
    </message>
    <message>
        <source>No answer has reached kubectl.</source>
        <translation>A kubectl no le ha llegado respuesta.</translation>
    </message>
    <message>
        <source>{n} new {n|pod runs|pods run} elsewhere.</source>
        <translation>{n} {n|pod nuevo funciona|pods nuevos funcionan} en otros nodos.</translation>
    </message>
    <message>
        <source>The node stays cordoned until you uncordon it.</source>
        <translation>El nodo sigue acordonado hasta un uncordon.</translation>
    </message>
    <message>
        <source>The kubelet of {node} is out of reach, so it has not read them.</source>
        <translation>El kubelet de {node} está fuera de alcance, así que no los ha leído.</translation>
    </message>
    <message>
        <source>No pod is replaced until a majority of etcd is back.</source>
        <translation>Ningún pod se sustituye hasta que vuelva una mayoría de etcd.</translation>
    </message>
    <message>
        <source>As a result, {gone} {gone|pod was|pods were} deleted and {made} created.</source>
        <translation>Como resultado, pods borrados: {gone}; creados: {made}.</translation>
    </message>
    <message>
        <source>{object} is deleted.</source>
        <translation>{object} se ha borrado.</translation>
    </message>
    <message>
        <source>{name} takes new pods again.</source>
        <translation>{name} vuelve a aceptar pods nuevos.</translation>
    </message>
    <message>
        <source>Its name and address lead to no pod any more. The pods run on.</source>
        <translation>Su nombre y su dirección ya no llevan a ningún pod. Los pods siguen en marcha.</translation>
    </message>
    <message>
        <source>The record of {name} is gone, and its pods run on.</source>
        <translation>El registro de {name} ya no está, y sus pods siguen en marcha.</translation>
    </message>
    <message>
        <source>{name} is rolled back: {n} {n|pod runs|pods run} {image}.</source>
        <translation>{name} ha vuelto atrás: {n} {n|pod ejecuta|pods ejecutan} {image}.</translation>
    </message>
    <message>
        <source>{name} is updated: {n} new {n|pod runs|pods run}.</source>
        <translation>{name} está actualizado: {n} {n|pod nuevo en marcha|pods nuevos en marcha}.</translation>
    </message>
    <message>
        <source>{name} is not updated: its rollout is paused.</source>
        <translation>{name} no se actualiza: su rollout está en pausa.</translation>
    </message>
    <message>
        <source>Its pods keep their version. Resume the rollout.</source>
        <translation>Sus pods conservan su versión. Reanuda el rollout.</translation>
    </message>
    <message>
        <source>A PodDisruptionBudget allows no loss. Run more pods, or loosen the budget.</source>
        <translation>Un PodDisruptionBudget no permite ninguna pérdida. Ejecuta más pods, o relaja ese límite.</translation>
    </message>
    <message>
        <source>That cut is repaired.</source>
        <translation>Ese corte está reparado.</translation>
    </message>
    <message>
        <source>That fault is repaired.</source>
        <translation>Ese fallo está reparado.</translation>
    </message>
    <message>
        <source>Records can change.</source>
        <translation>Los registros pueden cambiar.</translation>
    </message>
    <message>
        <source>Every workload runs.</source>
        <translation>Todas las cargas funcionan.</translation>
    </message>
    <message>
        <source>The API server stores this desired state in etcd. No pod has changed yet.</source>
        <translation>El API server guarda este estado deseado en etcd. Aún no ha cambiado ningún pod.</translation>
    </message>
    <message>
        <source>You uncordon {name}</source>
        <translation>Reabres {name}</translation>
    </message>
    <message>
        <source>[You] uncordon {name}.</source>
        <translation>[Tú] reabres {name} (uncordon).</translation>
    </message>
    <message>
        <source>Its record now lets the Scheduler put new pods there.</source>
        <translation>Su registro permite ahora al Scheduler poner allí pods nuevos.</translation>
    </message>
    <message>
        <source>new pods again</source>
        <translation>pods nuevos otra vez</translation>
    </message>
    <message>
        <source>You change a node&apos;s taints</source>
        <translation>Cambias los taints de un nodo</translation>
    </message>
    <message>
        <source>[You] change the taints of {name}.</source>
        <translation>[Tú] cambias los taints de {name}.</translation>
    </message>
    <message>
        <source>A taint keeps away the pods that do not tolerate it. NoExecute also evicts them.</source>
        <translation>Un taint aleja los pods que no lo toleran. NoExecute además los desaloja.</translation>
    </message>
    <message>
        <source>other taints</source>
        <translation>otros taints</translation>
    </message>
    <message>
        <source>You create {name}</source>
        <translation>Creas {name}</translation>
    </message>
    <message>
        <source>[You] create the {kind} {name}.</source>
        <translation>[Tú] creas el objeto {kind} {name}.</translation>
    </message>
    <message>
        <source>a new record</source>
        <translation>un registro nuevo</translation>
    </message>
    <message>
        <source>The [Controller Manager] deletes the record of a pod of {workload}.</source>
        <translation>El [Controller Manager] borra el registro de un pod de {workload}.</translation>
    </message>
    <message>
        <source>The [Controller Manager] creates a pod of {workload} in the desired version.</source>
        <translation>El [Controller Manager] crea un pod de {workload} con la versión deseada.</translation>
    </message>
    <message>
        <source>new pod: no node</source>
        <translation>pod nuevo sin nodo</translation>
    </message>
    <message>
        <source>The API servers stop, and etcd will stop next. The containers on the workers keep running.</source>
        <translation>Se paran los API servers, y después se parará etcd. Los contenedores de los workers siguen en marcha.</translation>
    </message>
    <message>
        <source>A pod that comes back is only a record (an outline), until its kubelet reads that record.</source>
        <translation>Un pod que vuelve es solo un registro (un contorno), hasta que su kubelet lo lee.</translation>
    </message>
    <message>
        <source>It leads to {n} Ready {n|pod|pods}.</source>
        <translation>Lleva a {n} {n|pod listo|pods listos}.</translation>
    </message>
    <message>
        <source>The Service {name} leads to no Ready pod.</source>
        <translation>El Service {name} no lleva a ningún pod listo.</translation>
    </message>
    <message>
        <source>It has endpoints, but none of them is Ready.</source>
        <translation>Tiene endpoints, pero ninguno está listo.</translation>
    </message>
    <message>
        <source>It has no endpoints. Compare its selector with the labels of the pods.</source>
        <translation>No tiene endpoints. Compara su selector con las etiquetas de los pods.</translation>
    </message>
    <message>
        <source>Not over yet: the Job {name} tries again.</source>
        <translation>Aún no ha terminado: el Job {name} vuelve a intentarlo.</translation>
    </message>
    <message>
        <source>No visitor gets an answer.</source>
        <translation>Ningún visitante recibe respuesta.</translation>
    </message>
    <message>
        <source>The cluster counts {n} of {all} {name} pods, though {run} {run|runs|run}.</source>
        <translation>El clúster cuenta {n} de {all} pods de {name}, aunque en marcha hay {run}.</translation>
    </message>
    <message>
        <source>It does not hear of the others, and cannot replace them all. Repair the fault.</source>
        <translation>No sabe de los demás, y no puede reemplazarlos todos. Repara el fallo.</translation>
    </message>
    <message>
        <source>You delete the {kind} {name}</source>
        <translation>Borras {kind} {name}</translation>
    </message>
    <message>
        <source>You did this: {act}.</source>
        <translation>Has hecho esto: {act}.</translation>
    </message>
    <message>
        <source>{n} machines are back.</source>
        <translation>{n} máquinas han vuelto.</translation>
    </message>
    <message>
        <source>The cluster works without these {n} machines.</source>
        <translation>El clúster funciona sin estas {n} máquinas.</translation>
    </message>
    <message>
        <source>Its Node record stays until you delete it.</source>
        <translation>Su registro de Node sigue hasta que lo borres.</translation>
    </message>
    <message>
        <source>The restore cannot finish: etcd has no majority (quorum).</source>
        <translation>La restauración no puede terminar: etcd no tiene mayoría (quórum).</translation>
    </message>
    <message>
        <source>The API servers start only when etcd has a leader. Repair the fault.</source>
        <translation>Los API servers solo arrancan cuando etcd tiene líder. Repara el fallo.</translation>
    </message>
    <message>
        <source>You roll {name} back</source>
        <translation>Reviertes {name}</translation>
    </message>
    <message>
        <source>[You] ask for an earlier version of {name}.</source>
        <translation>[Tú] pides una versión anterior de {name}.</translation>
    </message>
    <message>
        <source>Its earlier template, with {image}, is the desired state again. No pod has changed yet.</source>
        <translation>Su plantilla anterior, con {image}, vuelve a ser el estado deseado. Ningún pod ha cambiado aún.</translation>
    </message>
    <message>
        <source>the earlier template</source>
        <translation>la plantilla anterior</translation>
    </message>
    <message>
        <source>You restart {name}</source>
        <translation>Reinicias {name}</translation>
    </message>
    <message>
        <source>[You] ask for a restart of {name}.</source>
        <translation>[Tú] pides que {name} se reinicie.</translation>
    </message>
    <message>
        <source>That only writes the time into its pod template. A new template needs new pods.</source>
        <translation>Eso solo escribe la hora en su plantilla de pods. Una plantilla nueva necesita pods nuevos.</translation>
    </message>
    <message>
        <source>a new template</source>
        <translation>una plantilla nueva</translation>
    </message>
    <message>
        <source>You pause the rollout</source>
        <translation>Pausas la actualización</translation>
    </message>
    <message>
        <source>[You] pause the rollout of {name}.</source>
        <translation>[Tú] pausas la actualización de {name}.</translation>
    </message>
    <message>
        <source>You resume the rollout</source>
        <translation>Reanudas la actualización</translation>
    </message>
    <message>
        <source>[You] resume the rollout of {name}.</source>
        <translation>[Tú] reanudas la actualización de {name}.</translation>
    </message>
    <message>
        <source>Its controller may replace pods again, if their template is not the desired one.</source>
        <translation>Su controlador puede volver a reemplazar pods, si su plantilla no es la deseada.</translation>
    </message>
    <message>
        <source>You change the template</source>
        <translation>Cambias la plantilla</translation>
    </message>
    <message>
        <source>[You] change the pod template of {name}.</source>
        <translation>[Tú] cambias la plantilla de pods de {name}.</translation>
    </message>
    <message>
        <source>[You] delete the pod {name}.</source>
        <translation>[Tú] borras el pod {name}.</translation>
    </message>
    <message>
        <source>[You] delete a pod that is Terminating already.</source>
        <translation>[Tú] borras un pod que ya está en Terminating.</translation>
    </message>
    <message>
        <source>Its record stays until its kubelet confirms the end, and it has no finalizer left.</source>
        <translation>Su registro sigue hasta que su kubelet confirma el final y no le queda ningún finalizer.</translation>
    </message>
    <message>
        <source>You change a pod</source>
        <translation>Cambias un pod</translation>
    </message>
    <message>
        <source>[You] change the record of a pod.</source>
        <translation>[Tú] cambias el registro de un pod.</translation>
    </message>
    <message>
        <source>Controllers and Services find their pods by the labels in such records.</source>
        <translation>Los controladores y los Services encuentran sus pods por las etiquetas de esos registros.</translation>
    </message>
    <message>
        <source>your change</source>
        <translation>tu cambio</translation>
    </message>
    <message>
        <source>You change {name}</source>
        <translation>Cambias {name}</translation>
    </message>
    <message>
        <source>[You] change the {kind} {name}.</source>
        <translation>[Tú] cambias el objeto {kind} {name}.</translation>
    </message>
    <message>
        <source>{count} machines lose power</source>
        <translation>{count} máquinas se quedan sin corriente</translation>
    </message>
    <message>
        <source>[You] cut the power of {count} machines at once.</source>
        <translation>[Tú] cortas la corriente de {count} máquinas a la vez.</translation>
    </message>
    <message>
        <source>Every program on them stops. The other machines notice only their silence.</source>
        <translation>Todos sus programas se paran. Las demás máquinas solo notan su silencio.</translation>
    </message>
    <message>
        <source>{count} machines are cut off</source>
        <translation>{count} máquinas quedan aisladas</translation>
    </message>
    <message>
        <source>[You] pull the cables of {count} machines at once.</source>
        <translation>[Tú] desconectas los cables de {count} máquinas a la vez.</translation>
    </message>
    <message>
        <source>{count} machines have power</source>
        <translation>{count} máquinas tienen corriente</translation>
    </message>
    <message>
        <source>[You] switch {count} machines on.</source>
        <translation>[Tú] enciendes {count} máquinas.</translation>
    </message>
    <message>
        <source>Their programs start again, with what is on their disks.</source>
        <translation>Sus programas arrancan de nuevo, con lo que hay en sus discos.</translation>
    </message>
    <message>
        <source>{count} machines are connected</source>
        <translation>{count} máquinas quedan conectadas</translation>
    </message>
    <message>
        <source>[You] plug {count} machines in again.</source>
        <translation>[Tú] vuelves a conectar {count} máquinas.</translation>
    </message>
    <message>
        <source>Their programs can now catch up on what they missed.</source>
        <translation>Sus programas ya pueden ponerse al día de lo que se perdieron.</translation>
    </message>
    <message>
        <source>But your kubectl is cut off from the API, so you can ask for nothing.</source>
        <translation>Pero tu kubectl está aislado de la API, así que no puedes pedir nada.</translation>
    </message>
    <message>
        <source>The network is still split.</source>
        <translation>La red sigue partida.</translation>
    </message>
    <message>
        <source>{node} is cordoned, and has no pod to evict.</source>
        <translation>{node} está acordonado y no tiene ningún pod que desalojar.</translation>
    </message>
    <message>
        <source>The pod is still terminating.</source>
        <translation>El pod sigue terminando.</translation>
    </message>
    <message>
        <source>The pod is gone.</source>
        <translation>El pod ya no está.</translation>
    </message>
    <message>
        <source>The pod&apos;s record is changed.</source>
        <translation>El registro del pod ha cambiado.</translation>
    </message>
    <message>
        <source>{name} runs for now, but has been restarted {times} {times|time|times}.</source>
        <translation>{name} corre por ahora, pero se ha reiniciado {times} {times|vez|veces}.</translation>
    </message>
    <message>
        <source>{node} is drained.</source>
        <translation>{node} se ha vaciado.</translation>
    </message>
    <message>
        <source>Your request is on its way.</source>
        <translation>Tu petición está en camino.</translation>
    </message>
    <message>
        <source>No fault is left.</source>
        <translation>No queda ningún fallo.</translation>
    </message>
    <message>
        <source>{machine} is back, and gets no pod back.</source>
        <translation>{machine} ha vuelto, y no recupera ningún pod.</translation>
    </message>
    <message>
        <source>{machine} is Ready, and takes no pod from others.</source>
        <translation>{machine} está Ready, y no quita pods a los demás.</translation>
    </message>
    <message>
        <source>{node} was not in the snapshot, and has registered again.</source>
        <translation>{node} no estaba en el snapshot, y se ha vuelto a registrar.</translation>
    </message>
    <message>
        <source>{pod} still has the earlier template. Delete that pod.</source>
        <translation>{pod} aún tiene la plantilla anterior. Borra ese pod.</translation>
    </message>
    <message>
        <source>The load balancer reaches no working API server.</source>
        <translation>El balanceador no alcanza ningún API server que funcione.</translation>
    </message>
    <message>
        <source>kubectl and every kubelet depend on that way. Repair the fault.</source>
        <translation>kubectl y todos los kubelets dependen de ese camino. Repara el fallo.</translation>
    </message>
    <message>
        <source>The pods of {node} are not evicted: too many nodes are silent.</source>
        <translation>Los pods de {node} no se desalojan: callan demasiados nodos.</translation>
    </message>
    <message>
        <source>The Controller Manager then suspects the network, and stops evicting. Repair the fault.</source>
        <translation>El Controller Manager sospecha entonces de la red, y deja de desalojar. Repara el fallo.</translation>
    </message>
    <message>
        <source>Not over yet: {n} of {all} {name} {all|pod|pods} {n|is|are} Ready.</source>
        <translation>Aún no ha terminado: {n} de {all} {all|pod|pods} de {name} {n|está|están} Ready.</translation>
    </message>
    <message>
        <source>You repair everything</source>
        <translation>Lo reparas todo</translation>
    </message>
    <message>
        <source>[You] repair everything.</source>
        <translation>[Tú] lo reparas todo.</translation>
    </message>
    <message>
        <source>Every machine has its power and its cable again, and no fault is left.</source>
        <translation>Cada máquina vuelve a tener corriente y cable, y no queda ningún fallo.</translation>
    </message>
    <message>
        <source>One of them is its own. That is a majority (quorum). Records can change only while there is a leader.</source>
        <translation>Uno es el suyo. Es una mayoría (quórum). Los registros solo cambian mientras hay un líder.</translation>
    </message>
    <message>
        <source>The pod may not stay under the node&apos;s NoExecute taint. To evict is to delete: pods never move.</source>
        <translation>El pod no puede seguir bajo el taint NoExecute del nodo. Desalojar es borrar: un pod nunca se mueve.</translation>
    </message>
    <message>
        <source>You ask the cluster: {act}.</source>
        <translation>Pides al clúster: {act}.</translation>
    </message>
    <message>
        <source>Since your action, {n} {n|visit|visits} failed in all.</source>
        <translation>Desde tu acción, {n|ha|han} fallado {n} {n|visita|visitas} en total.</translation>
    </message>
    <message>
        <source>{missing} pods of {lacking} workloads are missing; {name} runs {n} of {all}.</source>
        <translation>Faltan {missing} pods de {lacking} cargas; {name} tiene {n} de {all}.</translation>
    </message>
    <message>
        <source>Bring a worker back, uncordon one, or add one.</source>
        <translation>Recupera un worker, quita el cordón a otro, o añade uno.</translation>
    </message>
    <message>
        <source>Bring a worker back, or add one.</source>
        <translation>Recupera un worker, o añade uno.</translation>
    </message>
    <message>
        <source>Uncordon a worker, or add one.</source>
        <translation>Quita el cordón a un worker, o añade uno.</translation>
    </message>
    <message>
        <source>A StatefulSet replaces {pod} only when its record is gone. Delete the Node {node}.</source>
        <translation>Un StatefulSet solo reemplaza {pod} cuando su registro desaparece. Borra el Node {node}.</translation>
    </message>
    <message>
        <source>So far</source>
        <translation>Hasta ahora</translation>
    </message>
    <message>
        <source>After</source>
        <translation>Después</translation>
    </message>
    <message>
        <source>Before</source>
        <translation>Antes</translation>
    </message>
    <message>
        <source>No pod was created. Only those of the other version were deleted.</source>
        <translation>No se creó ningún pod. Solo se borraron los de la otra versión.</translation>
    </message>
    <message>
        <source>That stops no program, but nobody hears from these machines.</source>
        <translation>Eso no detiene ningún programa, pero nadie oye a estas máquinas.</translation>
    </message>
    <message>
        <source>That stops no program, but nobody hears from this machine.</source>
        <translation>Eso no detiene ningún programa, pero nadie oye a esta máquina.</translation>
    </message>
    <message>
        <source>The pod was deleted. The program gets a signal (SIGTERM) and time to finish.</source>
        <translation>El pod fue borrado. El programa recibe una señal (SIGTERM) y tiempo para terminar.</translation>
    </message>
    <message>
        <source>{n} {n|pod was|pods were} evicted, but {node} still has {left}.</source>
        <translation>Se {n|desalojó|desalojaron} {n} {n|pod|pods}, pero {node} aún tiene {left}.</translation>
    </message>
    <message>
        <source>A drain evicts only the pods that it has chosen at its start.</source>
        <translation>Un drenaje solo desaloja los pods que eligió al empezar.</translation>
    </message>
    <message>
        <source>The control plane goes on with its etcd majority.</source>
        <translation>El control plane sigue, con su mayoría de etcd.</translation>
    </message>
    <message>
        <source>The cut has made {n} {n|node|nodes} NotReady.</source>
        <translation>El corte ha dejado {n} {n|nodo|nodos} NotReady.</translation>
    </message>
    <message>
        <source>The side of {machine} goes on, with {n} of {all} etcd members.</source>
        <translation>El lado de {machine} sigue, con {n} de {all} miembros de etcd.</translation>
    </message>
    <message>
        <source>{machine} is Ready, but that does not help.</source>
        <translation>{machine} está Ready, pero eso no ayuda.</translation>
    </message>
    <message>
        <source>Its volume is on {node}. Bring that node back.</source>
        <translation>Su volumen está en {node}. Recupera ese nodo.</translation>
    </message>
    <message>
        <source>Its volume is on {node}. Uncordon that node.</source>
        <translation>Su volumen está en {node}. Reabre ese nodo (uncordon).</translation>
    </message>
    <message>
        <source>Its volume is on {node}, so it can run only there.</source>
        <translation>Su volumen está en {node}, así que solo puede ejecutarse allí.</translation>
    </message>
    <message>
        <source>Only certain nodes may take this pod.</source>
        <translation>Solo ciertos nodos pueden aceptar este pod.</translation>
    </message>
    <message>
        <source>{pod} keeps its record while the Node {node} has one, and its data was on that machine.</source>
        <translation>{pod} conserva su registro mientras lo tenga el Node {node}, y sus datos estaban en esa máquina.</translation>
    </message>
    <message>
        <source>Its record is marked as deleted, and leaves etcd when no finalizer holds it any more.</source>
        <translation>Su registro queda marcado como borrado, y sale de etcd cuando ningún finalizer lo retiene.</translation>
    </message>
    <message>
        <source>An outdated pod is deleted</source>
        <translation>Se borra un pod desfasado</translation>
    </message>
    <message>
        <source>The [Controller Manager] deletes an outdated pod of {workload}.</source>
        <translation>El [Controller Manager] borra un pod desfasado de {workload}.</translation>
    </message>
    <message>
        <source>As a result, {gone} {gone|pod was|pods were} deleted.</source>
        <translation>Por eso se {gone|borró|borraron} {gone} {gone|pod|pods}.</translation>
    </message>
    <message>
        <source>As a result, {made} {made|pod was|pods were} created.</source>
        <translation>Por eso se {made|creó|crearon} {made} {made|pod|pods}.</translation>
    </message>
    <message>
        <source>A pod of {workload} may not be evicted, and stays on {node}.</source>
        <translation>Un pod de {workload} no se puede desalojar, y sigue en {node}.</translation>
    </message>
    <message>
        <source>Its controller does not count it any more, and has created another pod.</source>
        <translation>Su controlador ya no lo cuenta, y ha creado otro pod.</translation>
    </message>
    <message>
        <source>{first}, among other changes</source>
        <translation>{first}, entre otros cambios</translation>
    </message>
    <message>
        <source>Its volume is tied to {node}, and no machine has that name.</source>
        <translation>Su volumen está ligado a {node}, y ninguna máquina se llama así.</translation>
    </message>
    <message>
        <source>By default a StatefulSet creates each pod only when the one before it is Ready.</source>
        <translation>Por defecto, un StatefulSet crea cada pod solo cuando el anterior está Ready.</translation>
    </message>
    <message>
        <source>An update replaces pods. Only those of the desired version stay.</source>
        <translation>Una actualización sustituye pods. Solo quedan los de la versión deseada.</translation>
    </message>
    <message>
        <source>They tolerate an unreachable node for {span}, in case it comes back.</source>
        <translation>Toleran un nodo inalcanzable durante {span}, por si vuelve.</translation>
    </message>
    <message>
        <source>The API server stores this desired state in etcd. That alone stops no container.</source>
        <translation>El API server guarda este estado deseado en etcd. Eso solo no detiene ningún contenedor.</translation>
    </message>
    <message>
        <source>Its last heartbeat was {silence} ago. That alone replaces no pod: a silent node may still run them.</source>
        <translation>Su último latido fue hace {silence}. Eso aún no reemplaza nada: un nodo callado puede seguir en marcha.</translation>
    </message>
    <message>
        <source>Remove the taint of {node}, or add a worker.</source>
        <translation>Quita el taint de {node} o añade un worker.</translation>
    </message>
    <message>
        <source>{node} no longer has the taint {taint}.</source>
        <translation>{node} ya no tiene el taint {taint}.</translation>
    </message>
    <message>
        <source>{node} has the taint {taint}.</source>
        <translation>{node} tiene el taint {taint}.</translation>
    </message>
    <message>
        <source>The Scheduler prefers other nodes for new pods. Pods that run stay.</source>
        <translation>El Scheduler prefiere otros nodos para los pods nuevos. Los que ya se ejecutan se quedan.</translation>
    </message>
    <message>
        <source>Only new pods that tolerate it may come. No pod has been evicted.</source>
        <translation>Solo pueden llegar pods nuevos que lo toleren. No se ha desalojado ningún pod.</translation>
    </message>
    <message>
        <source>Together they run {n} {n|pod|pods}.</source>
        <translation>Entre todas ejecutan {n} {n|pod|pods}.</translation>
    </message>
    <message>
        <source>It waits for {node} to confirm the end of a pod. Bring it back, or delete its Node.</source>
        <translation>Espera a que {node} confirme el fin de un pod. Recupéralo o borra su Node.</translation>
    </message>
    <message>
        <source>{name} runs nowhere: no node suits it.</source>
        <translation>{name} no se ejecuta en ningún sitio: ningún nodo le sirve.</translation>
    </message>
    <message>
        <source>Compare its nodeSelector, affinity and tolerations with the nodes&apos; labels and taints.</source>
        <translation>Compara su nodeSelector, su afinidad y sus tolerancias con las etiquetas y los taints de los nodos.</translation>
    </message>
    <message>
        <source>A DaemonSet asks for one pod on each node that suits it. We follow this new record.</source>
        <translation>Un DaemonSet pide un pod en cada nodo que le sirve. Seguimos este registro nuevo.</translation>
    </message>
    <message>
        <source>A StatefulSet replaces {pod} only when {node} confirms its end. Bring that node back: it has the volume.</source>
        <translation>Un StatefulSet reemplaza {pod} solo cuando {node} confirma su fin. Recupera ese nodo: tiene el volumen.</translation>
    </message>
    <message>
        <source>{n} {n|pod|pods} stopped with {machine}. No replacement runs until the control plane works again.</source>
        <translation>{n} {n|pod se detuvo|pods se detuvieron} con {machine}. No habrá reemplazos hasta que vuelva el control plane.</translation>
    </message>
    <message>
        <source>The Scheduler and DaemonSets choose nodes by the labels in such records.</source>
        <translation>El Scheduler y los DaemonSets eligen los nodos por las etiquetas de estos registros.</translation>
    </message>
    <message>
        <source>{n} faults are left. One of them: {fault}.</source>
        <translation>Quedan {n} fallos. Uno de ellos: {fault}.</translation>
    </message>
    <message>
        <source>the network is split</source>
        <translation>la red está dividida</translation>
    </message>
    <message>
        <source>The split keeps the load balancer from etcd&apos;s majority.</source>
        <translation>La división separa el balanceador de la mayoría de etcd.</translation>
    </message>
    <message>
        <source>kubectl and every kubelet go through it, so neither is heard. Repair the network.</source>
        <translation>kubectl y cada kubelet pasan por él, así que nadie los oye. Repara la red.</translation>
    </message>
    <message>
        <source>It scores the nodes that fit, and takes the best. It only writes the record, and never talks to the node.</source>
        <translation>Puntúa los nodos aptos y elige el mejor. Solo escribe el registro, y nunca habla con el nodo.</translation>
    </message>
    <message>
        <source>The record of {name} is changed.</source>
        <translation>El registro de {name} ha cambiado.</translation>
    </message>
    <message>
        <source>Pods that run stay where they are. Labels count when a pod is placed.</source>
        <translation>Los pods en marcha siguen donde están. Las etiquetas cuentan al colocar un pod.</translation>
    </message>
    <message>
        <source>That stops no machine, but messages are lost at the cut.</source>
        <translation>Eso no detiene ninguna máquina, pero los mensajes se pierden en el corte.</translation>
    </message>
    <message>
        <source>A process that has ended is restarted on its machine. It has to read its state again.</source>
        <translation>Un proceso que termina se reinicia en su máquina. Tiene que volver a leer su estado.</translation>
    </message>
    <message>
        <source>Meanwhile: {state}</source>
        <translation>Mientras tanto: {state}</translation>
    </message>
    <message>
        <source>The Service {name} leads to Ready pods, but loses visits.</source>
        <translation>El Service {name} lleva a pods Ready, pero pierde visitas.</translation>
    </message>
    <message>
        <source>Compare its targetPort with the pods&apos; port.</source>
        <translation>Compara su targetPort con el puerto de los pods.</translation>
    </message>
    <message>
        <source>a NetworkPolicy blocks them</source>
        <translation>una NetworkPolicy las bloquea</translation>
    </message>
    <message>
        <source>the Service {service} has no pod for them</source>
        <translation>el Service {service} no tiene pod para ellas</translation>
    </message>
    <message>
        <source>{name} is not found</source>
        <translation>no se encuentra {name}</translation>
    </message>
    <message>
        <source>DNS does not answer</source>
        <translation>el DNS no responde</translation>
    </message>
    <message>
        <source>no worker answers</source>
        <translation>ningún worker responde</translation>
    </message>
    <message>
        <source>Visits fail: {cause}.</source>
        <translation>Fallan visitas: {cause}.</translation>
    </message>
    <message>
        <source>The Traffic view shows where.</source>
        <translation>La vista Tráfico muestra dónde.</translation>
    </message>
    <message>
        <source>The Deployment decides on its ReplicaSets, and its desired state has not changed.</source>
        <translation>El Deployment decide sobre sus ReplicaSets, y su estado deseado no ha cambiado.</translation>
    </message>
    <message>
        <source>Its controller has replaced {n} {n|pod|pods}, because the desired state has not changed.</source>
        <translation>Su controlador ha sustituido {n} {n|pod|pods}, porque el estado deseado no ha cambiado.</translation>
    </message>
    <message>
        <source>The change is stored, and no pod had to be replaced.</source>
        <translation>El cambio está guardado, y no hubo que sustituir ningún pod.</translation>
    </message>
    <message>
        <source>{first} and {second}</source>
        <translation>{first} y {second}</translation>
    </message>
    <message>
        <source>{first} and {n} others</source>
        <translation>{first} y {n} más</translation>
    </message>
    <message>
        <source>{names} are gone.</source>
        <translation>{names} ya no existen.</translation>
    </message>
    <message>
        <source>No desired state asks for their pods any more.</source>
        <translation>Ningún estado deseado pide ya sus pods.</translation>
    </message>
    <message>
        <source>{names} are as you asked.</source>
        <translation>{names} están como pediste.</translation>
    </message>
    <message>
        <source>Pods can refer to it. A container that runs keeps the environment that it started with.</source>
        <translation>Los pods pueden usarlo. Un contenedor en marcha conserva el entorno con el que arrancó.</translation>
    </message>
    <message>
        <source>It applies to new pods. Those that exist stay as they are.</source>
        <translation>Se aplica a los pods nuevos. Los que existen siguen igual.</translation>
    </message>
    <message>
        <source>It limits evictions, as in a drain. It prevents no deletion and no failure.</source>
        <translation>Limita los desalojos, como al drenar un nodo. No impide borrados ni fallos.</translation>
    </message>
    <message>
        <source>It decides which connections its pods may have, and stops no pod.</source>
        <translation>Decide qué conexiones pueden tener sus pods, y no detiene ninguno.</translation>
    </message>
    <message>
        <source>No pod was created or deleted for it.</source>
        <translation>No se ha creado ni borrado ningún pod por ello.</translation>
    </message>
    <message>
        <source>The same holds for {n} more {n|node|nodes}.</source>
        <translation>Lo mismo vale para {n} {n|nodo|nodos} más.</translation>
    </message>
    <message>
        <source>Its record stays until no finalizer holds it.</source>
        <translation>Su registro sigue hasta que ningún finalizer lo retenga.</translation>
    </message>
    <message>
        <source>You remove a taint</source>
        <translation>Quitas un taint</translation>
    </message>
    <message>
        <source>[You] remove a taint from {name}.</source>
        <translation>[Tú] quitas un taint de {name}.</translation>
    </message>
    <message>
        <source>Pods need no toleration for it any more.</source>
        <translation>Los pods ya no necesitan tolerarlo.</translation>
    </message>
    <message>
        <source>Its record leaves etcd. That alone stops no container.</source>
        <translation>Su registro sale de etcd. Eso por sí solo no detiene ningún contenedor.</translation>
    </message>
    <message>
        <source>{name} removes no pod while {pod} is not Ready.</source>
        <translation>{name} no quita ningún pod mientras {pod} no esté Ready.</translation>
    </message>
    <message>
        <source>{name} keeps {n} old {n|pod|pods}.</source>
        <translation>{name} conserva {n} {n|pod antiguo|pods antiguos}.</translation>
    </message>
    <message>
        <source>Look at its updateStrategy: OnDelete and a partition leave old pods alone.</source>
        <translation>Mira su updateStrategy: OnDelete y una partition no tocan los pods antiguos.</translation>
    </message>
    <message>
        <source>{name} had no owner, so nothing replaces it.</source>
        <translation>{name} no tenía dueño, así que nada lo sustituye.</translation>
    </message>
    <message>
        <source>A DaemonSet keeps pods only on nodes that suit it, and {node} no longer does.</source>
        <translation>Un DaemonSet solo mantiene pods en los nodos que le sirven, y {node} ya no le sirve.</translation>
    </message>
    <message>
        <source>Its node {node} is marked out-of-service, so nobody waits for its kubelet.</source>
        <translation>Su nodo {node} está marcado como out-of-service, así que nadie espera a su kubelet.</translation>
    </message>
    <message>
        <source>Pods that use it run on. But a new pod that needs it cannot start.</source>
        <translation>Los pods que lo usan siguen en marcha. Pero un pod nuevo que lo necesite no puede arrancar.</translation>
    </message>
    <message>
        <source>That taint keeps no new pod away any more. Pods that run do not move.</source>
        <translation>Ese taint ya no aparta a los pods nuevos. Los que están en marcha no se mueven.</translation>
    </message>
    <message>
        <source>It stays Terminating while a pod uses it.</source>
        <translation>Sigue en Terminating mientras un pod lo use.</translation>
    </message>
    <message>
        <source>That stops no pod. A change of its template waits until you resume.</source>
        <translation>Eso no detiene ningún pod. Un cambio de su plantilla espera hasta que lo reanudes.</translation>
    </message>
    <message>
        <source>Its record is marked Terminating, and stays until its kubelet confirms the end.</source>
        <translation>Su registro se marca como Terminating, y sigue hasta que su kubelet confirme el fin.</translation>
    </message>
    <message>
        <source>etcd&apos;s leader is on {machine}.</source>
        <translation>El líder de etcd está en {machine}.</translation>
    </message>
    <message>
        <source>Containers whose pods were deleted in the meantime have stopped.</source>
        <translation>Los contenedores de los pods borrados entretanto se han detenido.</translation>
    </message>
    <message>
        <source>{n} of {all} {name} {all|pod|pods} {n|is|are} Ready.</source>
        <translation>{n} de {all} {all|pod|pods} de {name} {n|está|están} Ready.</translation>
    </message>
    <message>
        <source>Without the load balancer nobody reaches an API server.</source>
        <translation>Sin el balanceador nadie llega a un API server.</translation>
    </message>
    <message>
        <source>Another pod has to go</source>
        <translation>Otro pod tiene que irse</translation>
    </message>
    <message>
        <source>The [Scheduler] deletes another pod from {node}.</source>
        <translation>El [Scheduler] borra otro pod de {node}.</translation>
    </message>
    <message>
        <source>That one has a lower priority, so it has to make room (preemption).</source>
        <translation>Ese tiene menor prioridad, así que debe dejar sitio (preemption).</translation>
    </message>
    <message>
        <source>It watches the API server for records that name its node. Until now the pod was only a record.</source>
        <translation>Vigila en el API server los registros que nombran su nodo. Hasta ahora el pod era solo un registro.</translation>
    </message>
    <message>
        <source>Its probe ({probe}) has failed too often, so the kubelet ends the container.</source>
        <translation>Su sonda ({probe}) ha fallado demasiadas veces, así que el kubelet termina el contenedor.</translation>
    </message>
    <message>
        <source>It limits no connection any more.</source>
        <translation>Ya no limita ninguna conexión.</translation>
    </message>
    <message>
        <source>So it creates no further pod.</source>
        <translation>Así que no crea más pods.</translation>
    </message>
    <message>
        <source>Check its probe: the kubelet ends a container that fails it.</source>
        <translation>Revisa su sonda: el kubelet termina el contenedor que no la supera.</translation>
    </message>
    <message>
        <source>To make room, {n} {n|pod|pods} of lower priority had to go.</source>
        <translation>Para dejar sitio, {n|tuvo|tuvieron} que irse {n} {n|pod|pods} de menor prioridad.</translation>
    </message>
    <message>
        <source>The evicted pods of {node} are still terminating.</source>
        <translation>Los pods desalojados de {node} siguen en Terminating.</translation>
    </message>
    <message>
        <source>It is out of reach, and cannot confirm that they have stopped. Bring it back, or delete its Node.</source>
        <translation>No responde, y no puede confirmar que se han detenido. Recupéralo, o borra su Node.</translation>
    </message>
    <message>
        <source>It cannot replace every pod. Repair the network.</source>
        <translation>No puede sustituir todos los pods. Repara la red.</translation>
    </message>
    <message>
        <source>A PodDisruptionBudget allows no further loss now. kubectl tries again.</source>
        <translation>Un PodDisruptionBudget no permite ahora más pérdidas. kubectl lo reintenta.</translation>
    </message>
    <message>
        <source>Label a node to match, or change what the pod asks for.</source>
        <translation>Etiqueta un nodo para que coincida, o cambia lo que pide el pod.</translation>
    </message>
    <message>
        <source>{n} {n|pod that had waited has|pods that had waited have} a node now.</source>
        <translation>{n} {n|pod que esperaba ya tiene|pods que esperaban ya tienen} nodo.</translation>
    </message>
    <message>
        <source>they get no answer from {name}</source>
        <translation>no reciben respuesta de {name}</translation>
    </message>
    <message>
        <source>What it owned was orphaned, not deleted. A ReplicaSet that is left still replaces pods.</source>
        <translation>Lo que le pertenecía queda huérfano, no borrado. Un ReplicaSet que quede sigue reemplazando pods.</translation>
    </message>
    <message>
        <source>For a while no pod was available.</source>
        <translation>Durante un tiempo no hubo ningún pod disponible.</translation>
    </message>
    <message>
        <source>Pods never move. Only new pods come here, such as a DaemonSet&apos;s.</source>
        <translation>Los pods nunca se mueven. Aquí solo llegan pods nuevos, como los de un DaemonSet.</translation>
    </message>
    <message>
        <source>The records are back, but a container of {name} runs without one.</source>
        <translation>Los registros han vuelto, pero un contenedor de {name} sigue sin el suyo.</translation>
    </message>
    <message>
        <source>Its volume is on {node}. Restart that machine, so that it registers again.</source>
        <translation>Su volumen está en {node}. Reinicia esa máquina, para que vuelva a registrarse.</translation>
    </message>
    <message>
        <source>Its volume is on {node}. Remove the taint there.</source>
        <translation>Su volumen está en {node}. Quita el taint de ese nodo.</translation>
    </message>
    <message>
        <source>A StatefulSet deletes a pod that has failed, or that it does not need any more.</source>
        <translation>Un StatefulSet borra un pod que ha fallado, o que ya no necesita.</translation>
    </message>
    <message>
        <source>It asks for a volume, which pods can name.</source>
        <translation>Pide un volumen, que los pods pueden nombrar.</translation>
    </message>
    <message>
        <source>Its rules lead requests to Services. The Traffic view shows whether they arrive.</source>
        <translation>Sus reglas llevan las peticiones a los Services. La vista Tráfico muestra si llegan.</translation>
    </message>
    <message>
        <source>It groups objects, and has no machines of its own.</source>
        <translation>Agrupa objetos, y no tiene máquinas propias.</translation>
    </message>
    <message>
        <source>You asked for {n}, but its autoscaler decides that number.</source>
        <translation>Pediste {n}, pero ese número lo decide su autoescalador.</translation>
    </message>
    <message>
        <source>No Controller Manager works: pods do not follow the desired state.</source>
        <translation>Ningún Controller Manager trabaja: los pods no siguen el estado deseado.</translation>
    </message>
    <message>
        <source>The picture leaves these pods out. kubectl can list them.</source>
        <translation>La imagen no muestra estos pods. kubectl puede listarlos.</translation>
    </message>
    <message>
        <source>[You] ask for {to} {name} {to|pod|pods}, with another template.</source>
        <translation>[Tú] pides {to} {to|pod|pods} de {name}, con otra plantilla.</translation>
    </message>
    <message>
        <source>{name} is at {n} {n|pod|pods} again, not {other}.</source>
        <translation>{name} vuelve a tener {n} {n|pod|pods}, no {other}.</translation>
    </message>
    <message>
        <source>{name} asks for {image} again.</source>
        <translation>{name} vuelve a pedir {image}.</translation>
    </message>
    <message>
        <source>The {process} on {machine} runs again, as a standby.</source>
        <translation>El {process} de {machine} vuelve a funcionar, en espera.</translation>
    </message>
    <message>
        <source>{n} of its pods {n|has|have} failed. It waits longer each time, and gives up beyond its backoffLimit.</source>
        <translation>{n|Ha|Han} fallado {n} de sus pods. Cada vez espera más, y se rinde al superar su backoffLimit.</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} stops a {workload} container that has no record.</source>
        <translation>El [kubelet] de {node} detiene un contenedor de {workload} sin registro.</translation>
    </message>
    <message>
        <source>The repair is not enough.</source>
        <translation>La reparación no basta.</translation>
    </message>
    <message>
        <source>A kubelet stops the deleted pod</source>
        <translation>Un kubelet detiene el pod borrado</translation>
    </message>
    <message>
        <source>As a result, {name} has got {made} {made|pod|pods}.</source>
        <translation>Por eso {name} ha recibido {made} {made|pod|pods}.</translation>
    </message>
    <message>
        <source>As a result, {name} has lost {gone} {gone|pod|pods}.</source>
        <translation>Por eso {name} ha perdido {gone} {gone|pod|pods}.</translation>
    </message>
    <message>
        <source>{what} no longer has the label {label}.</source>
        <translation>{what} ya no tiene la etiqueta {label}.</translation>
    </message>
    <message>
        <source>{what} has the label {label}.</source>
        <translation>{what} tiene la etiqueta {label}.</translation>
    </message>
    <message>
        <source>The pod</source>
        <translation>El pod</translation>
    </message>
    <message>
        <source>[You] may not evict one of the pods yet.</source>
        <translation>[Tú] aún no puedes desalojar uno de los pods.</translation>
    </message>
    <message>
        <source>The [Controller Manager] counts {count} of {replicas} {workload} pods and creates another.</source>
        <translation>El [Controller Manager] cuenta {count} de {replicas} pods de {workload} y crea uno más.</translation>
    </message>
    <message>
        <source>Its ReplicaSet controller reconciles with the desired state, record by record. We follow this one.</source>
        <translation>Su controlador de ReplicaSets reconcilia con el estado deseado, registro a registro. Seguimos este.</translation>
    </message>
    <message>
        <source>Provide what it needs.</source>
        <translation>Proporciona lo que necesita.</translation>
    </message>
    <message>
        <source>You can undo the rollout.</source>
        <translation>Puedes deshacer el rollout.</translation>
    </message>
    <message>
        <source>Any pod that waited for it can start now.</source>
        <translation>Todo pod que lo esperara ya puede arrancar.</translation>
    </message>
    <message>
        <source>Give it more memory.</source>
        <translation>Dale más memoria.</translation>
    </message>
    <message>
        <source>{name} asks for no pod, and runs none.</source>
        <translation>{name} no pide ningún pod, y no ejecuta ninguno.</translation>
    </message>
    <message>
        <source>No side of the split has a majority of etcd: nothing can change.</source>
        <translation>Ningún lado de la partición tiene la mayoría de etcd: nada puede cambiar.</translation>
    </message>
    <message>
        <source>No pod is replaced until you repair the network.</source>
        <translation>No se sustituye ningún pod hasta que repares la red.</translation>
    </message>
    <message>
        <source>No other node suits this pod. The Scheduler writes it into the record, and never talks to the node.</source>
        <translation>Ningún otro nodo sirve para este pod. El Scheduler lo escribe en el registro, y nunca habla con el nodo.</translation>
    </message>
    <message>
        <source>Visitors are blocked.</source>
        <translation>Los visitantes quedan bloqueados.</translation>
    </message>
    <message>
        <source>Its pods keep running, but get only what a rule allows.</source>
        <translation>Sus pods siguen en marcha, pero solo reciben lo que una regla permite.</translation>
    </message>
    <message>
        <source>The other version is gone.</source>
        <translation>La otra versión ya no está.</translation>
    </message>
    <message>
        <source>{pod} returns only when the pods before it are Ready.</source>
        <translation>{pod} solo vuelve cuando los pods anteriores están Ready.</translation>
    </message>
    <message>
        <source>Lease: {machine}</source>
        <translation>Lease: {machine}</translation>
    </message>
    <message>
        <source>Not over yet: a deleted pod of {name} still runs.</source>
        <translation>Aún no ha terminado: un pod borrado de {name} sigue en marcha.</translation>
    </message>
    <message>
        <source>You drain {node}</source>
        <translation>Vacías {node}</translation>
    </message>
    <message>
        <source>You restore a snapshot</source>
        <translation>Restauras un snapshot</translation>
    </message>
    <message>
        <source>Pods never move: a replacement is a new pod, made from the desired state.</source>
        <translation>Los pods nunca se mueven: un sustituto es un pod nuevo, creado a partir del estado deseado.</translation>
    </message>
    <message>
        <source>Its kubelet has to stop it, and gives its program time to finish.</source>
        <translation>Su kubelet tiene que detenerlo, y da tiempo a su programa para terminar.</translation>
    </message>
    <message>
        <source>{machine} leads etcd, and {n} {n|pod runs|pods run}.</source>
        <translation>{machine} es el líder de etcd, y {n} {n|pod funciona|pods funcionan}.</translation>
    </message>
    <message>
        <source>The Scheduler on {scheduler} and the Controller Manager on {manager} have taken over.</source>
        <translation>El Scheduler de {scheduler} y el Controller Manager de {manager} han tomado el relevo.</translation>
    </message>
    <message>
        <source>You resize a pod</source>
        <translation>Redimensionas un pod</translation>
    </message>
    <message>
        <source>[You] write new requests and limits into a pod&apos;s record.</source>
        <translation>[Tú] escribes nuevos requests y límites en el registro de un pod.</translation>
    </message>
    <message>
        <source>A pod stays on its node, whose kubelet decides. Only a pod without a node needs the Scheduler.</source>
        <translation>Un pod sigue en su nodo, cuyo kubelet decide. Solo un pod sin nodo necesita al Scheduler.</translation>
    </message>
    <message>
        <source>new size</source>
        <translation>nuevo tamaño</translation>
    </message>
    <message>
        <source>The pod has that size already.</source>
        <translation>El pod ya tiene ese tamaño.</translation>
    </message>
    <message>
        <source>The pod&apos;s record has the new size.</source>
        <translation>El registro del pod tiene el nuevo tamaño.</translation>
    </message>
    <message>
        <source>No kubelet has changed a container for it.</source>
        <translation>Ningún kubelet ha cambiado un contenedor por ello.</translation>
    </message>
    <message>
        <source>Its record says what you ask for. Its status says what it has.</source>
        <translation>Su registro dice lo que pides. Su estado dice lo que tiene.</translation>
    </message>
    <message>
        <source>The resize has to wait</source>
        <translation>El cambio de tamaño espera</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} has no room for the new size now.</source>
        <translation>El [kubelet] de {node} no tiene ahora sitio para el nuevo tamaño.</translation>
    </message>
    <message>
        <source>Other pods have asked for that room. It tries again when they need less (Deferred).</source>
        <translation>Otros pods han pedido ese sitio. Lo intenta de nuevo cuando necesiten menos (Deferred).</translation>
    </message>
    <message>
        <source>The new size never fits</source>
        <translation>El nuevo tamaño nunca cabe</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} refuses the new size.</source>
        <translation>El [kubelet] de {node} rechaza el nuevo tamaño.</translation>
    </message>
    <message>
        <source>It is more than the whole node has (Infeasible), and a pod never moves.</source>
        <translation>Es más de lo que tiene todo el nodo (Infeasible), y un pod nunca se mueve.</translation>
    </message>
    <message>
        <source>The limit is below the use</source>
        <translation>El límite es menor que el uso</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} does not lower the memory limit.</source>
        <translation>El [kubelet] de {node} no baja el límite de memoria.</translation>
    </message>
    <message>
        <source>The container uses more than that, and would be killed. The kubelet tries again.</source>
        <translation>El contenedor usa más que eso, y se le mataría. El kubelet lo intenta de nuevo.</translation>
    </message>
    <message>
        <source>A container restarts</source>
        <translation>Un contenedor se reinicia</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} restarts a container with the new size.</source>
        <translation>El [kubelet] de {node} reinicia un contenedor con el nuevo tamaño.</translation>
    </message>
    <message>
        <source>Its resizePolicy asks for that, because some programs read their limits only once.</source>
        <translation>Su resizePolicy lo pide, porque algunos programas leen sus límites una sola vez.</translation>
    </message>
    <message>
        <source>The kubelet resizes it</source>
        <translation>El kubelet lo redimensiona</translation>
    </message>
    <message>
        <source>The node has room for it. No container restarts, and the pod keeps its address.</source>
        <translation>El nodo tiene sitio. Ningún contenedor se reinicia, y el pod conserva su dirección.</translation>
    </message>
    <message>
        <source>The [kubelet] of {node} gives the {workload} pod its new size.</source>
        <translation>El [kubelet] de {node} da al pod de {workload} su nuevo tamaño.</translation>
    </message>
    <message>
        <source>The {name} pod has its new size, but {why}.</source>
        <translation>El pod de {name} tiene su nuevo tamaño, pero {why}.</translation>
    </message>
    <message>
        <source>It requests {memory} of memory.</source>
        <translation>Solicita {memory} de memoria.</translation>
    </message>
    <message>
        <source>It requests {cpu} CPU.</source>
        <translation>Solicita {cpu} de CPU.</translation>
    </message>
    <message>
        <source>It requests {cpu} CPU and {memory} of memory.</source>
        <translation>Solicita {cpu} de CPU y {memory} de memoria.</translation>
    </message>
    <message>
        <source>The pod keeps its old size.</source>
        <translation>El pod conserva su tamaño anterior.</translation>
    </message>
    <message>
        <source>a new size</source>
        <translation>un nuevo tamaño</translation>
    </message>
    <message>
        <source>A new pod still gets its size from the template of {name}.</source>
        <translation>Un pod nuevo sigue tomando su tamaño de la plantilla de {name}.</translation>
    </message>
    <message>
        <source>The {name} pod has the size that you asked for.</source>
        <translation>El pod de {name} tiene el tamaño que pediste.</translation>
    </message>
    <message>
        <source>The pod asks for that size already, and has not got it.</source>
        <translation>El pod ya pide ese tamaño y no lo ha recibido.</translation>
    </message>
</context>
<context>
    <name>StudentDoubts</name>
    <message>
        <source>%1 (%2) gets no grade: somebody else has that ID, too.</source>
        <translation>%1 (%2) queda sin nota: otra persona tiene el mismo ID.</translation>
    </message>
    <message>
        <source>%1 (%2) is only a guess: the typed name is “%3”.</source>
        <translation>%1 (%2) es solo una suposición: el nombre escrito es «%3».</translation>
    </message>
    <message>
        <source>The students&apos; IDs come from the names of the files.</source>
        <translation>Los ID de los alumnos salen de los nombres de los archivos.</translation>
    </message>
    <message>
        <source>Do not import this for a group assignment: Moodle would give a group&apos;s grade to the participant with the group&apos;s number.</source>
        <translation>No lo importes en una tarea en grupo: Moodle daría la nota de un grupo al participante que tenga el número del grupo.</translation>
    </message>
    <message>
        <source>Save &amp;without the guesses</source>
        <translation>Guardar &amp;sin las suposiciones</translation>
    </message>
</context>
<context>
    <name>SubjectText</name>
    <message>
        <source>There is no Service yet.</source>
        <translation>Aún no hay ningún Service.</translation>
    </message>
    <message>
        <source>A Service gives pods one address.</source>
        <translation>Un Service da a los pods una sola dirección.</translation>
    </message>
    <message>
        <source>Expose a workload…</source>
        <translation>Exponer una carga de trabajo (expose)…</translation>
    </message>
    <message>
        <source>Create a Service</source>
        <translation>Crear un Service</translation>
    </message>
    <message>
        <source>How does a request find its way?</source>
        <translation>¿Cómo encuentra su camino una petición?</translation>
    </message>
    <message>
        <source>This cluster is empty.</source>
        <translation>Este clúster está vacío.</translation>
    </message>
    <message>
        <source>Its workers wait for pods.</source>
        <translation>Sus workers esperan pods.</translation>
    </message>
    <message>
        <source>This is how the application is built.</source>
        <translation>Así está construida la aplicación.</translation>
    </message>
    <message>
        <source>Right-click a Service, or drag a pod to one.</source>
        <translation>Haz clic derecho en un Service, o arrastra un pod hasta uno.</translation>
    </message>
    <message>
        <source>Click an object to edit it, or drag from its handle to connect it.</source>
        <translation>Haz clic en un objeto para editarlo, o arrastra desde su tirador para conectarlo.</translation>
    </message>
</context>
<context>
    <name>TimelineText</name>
    <message>
        <source>You</source>
        <translation>Tú</translation>
    </message>
    <message>
        <source>Control plane</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>Scheduling</source>
        <translation>Planificación</translation>
    </message>
    <message>
        <source>Nodes</source>
        <translation>Nodos</translation>
    </message>
    <message>
        <source>Pods</source>
        <translation>Pods</translation>
    </message>
    <message>
        <source>+%1 s</source>
        <translation>+%1 s</translation>
    </message>
    <message>
        <source>+%1 min</source>
        <translation>+%1 min</translation>
    </message>
    <message>
        <source>+%1 min %2 s</source>
        <translation>+%1 min %2 s</translation>
    </message>
    <message>
        <source>you</source>
        <translation>tú</translation>
    </message>
    <message>
        <source>network</source>
        <translation>red</translation>
    </message>
    <message>
        <source>restore</source>
        <translation>restauración</translation>
    </message>
</context>
<context>
    <name>Treatment</name>
    <message>
        <source>no webhook is called, but one that cannot be reached may delay or refuse requests</source>
        <translation>no se llama a ningún webhook, pero uno inaccesible puede retrasar o rechazar peticiones</translation>
    </message>
    <message>
        <source>the API server takes all requests alike</source>
        <translation>el servidor de la API trata igual todas las peticiones</translation>
    </message>
    <message>
        <source>no request is judged by it</source>
        <translation>ninguna petición se juzga con ello</translation>
    </message>
    <message>
        <source>no operator runs</source>
        <translation>no se ejecuta ningún operador</translation>
    </message>
    <message>
        <source>no request is passed on to its server</source>
        <translation>ninguna petición se pasa a su servidor</translation>
    </message>
    <message>
        <source>all containers have the same runtime</source>
        <translation>todos los contenedores tienen el mismo runtime</translation>
    </message>
    <message>
        <source>in a real cluster nothing acts on it by itself, either</source>
        <translation>tampoco en un clúster real actúa nada sobre ella por sí solo</translation>
    </message>
    <message>
        <source>it is signed only when your own kubectl approves it</source>
        <translation>solo se firma cuando la aprueba un kubectl externo</translation>
    </message>
    <message>
        <source>the pod starts without these devices</source>
        <translation>el pod arranca sin estos dispositivos</translation>
    </message>
    <message>
        <source>every node runs Linux: a real kubelet refuses this pod</source>
        <translation>todos los nodos ejecutan Linux: un kubelet real rechaza este pod</translation>
    </message>
    <message>
        <source>stored; nothing acts on it in this model: {why}</source>
        <translation>guardado; nada actúa sobre ello en este modelo: {why}</translation>
    </message>
    <message>
        <source>there is no {kind} &quot;{name}&quot;: the pod does not start until there is one</source>
        <translation>no hay {kind} «{name}»: el pod no arranca hasta que exista</translation>
    </message>
    <message>
        <source>there is no {kind} &quot;{name}&quot;: the container does not start until there is one</source>
        <translation>no hay {kind} «{name}»: el contenedor no arranca hasta que exista</translation>
    </message>
    <message>
        <source>only what pods use is measured: no API serves other metrics</source>
        <translation>solo se mide lo que usan los pods: ninguna API sirve otras métricas</translation>
    </message>
    <message>
        <source>storage drivers never run out of room</source>
        <translation>a los drivers de almacenamiento nunca les falta espacio</translation>
    </message>
    <message>
        <source>unless there is a CSIDriver for it, no provisioner of this name runs: a claim of this class waits until you apply a PersistentVolume that fits it</source>
        <translation>salvo que tenga un CSIDriver, no se ejecuta ningún provisioner con ese nombre: un claim de esta clase espera hasta que apliques un PersistentVolume que le sirva</translation>
    </message>
    <message>
        <source>its rules in CEL are not checked</source>
        <translation>sus reglas en CEL no se comprueban</translation>
    </message>
    <message>
        <source>the Service is not reached at this address</source>
        <translation>al Service no se llega por esta dirección</translation>
    </message>
    <message>
        <source>the load balancer lets every client in</source>
        <translation>el balanceador de carga deja entrar a todos los clientes</translation>
    </message>
    <message>
        <source>no connection is encrypted, and no certificate is needed</source>
        <translation>ninguna conexión se cifra y no hace falta ningún certificado</translation>
    </message>
    <message>
        <source>only a Service can be a backend</source>
        <translation>solo un Service puede ser un backend</translation>
    </message>
    <message>
        <source>roles judge only pods, tokens of accounts and kubectl --as</source>
        <translation>los roles solo juzgan a los pods, a los tokens de las cuentas y a kubectl --as</translation>
    </message>
    <message>
        <source>no storage is mounted: the pod finds an empty folder there</source>
        <translation>no se monta almacenamiento: el pod encuentra ahí una carpeta vacía</translation>
    </message>
    <message>
        <source>no pod is evicted for its use of ephemeral-storage</source>
        <translation>no se desaloja ningún pod por su uso de ephemeral-storage</translation>
    </message>
    <message>
        <source>nothing is copied, and the claim does not wait for its source</source>
        <translation>no se copia nada y el PersistentVolumeClaim no espera a su origen</translation>
    </message>
    <message>
        <source>the model does not know the image, and assumes that its program works</source>
        <translation>el modelo no conoce la imagen y supone que su programa funciona</translation>
    </message>
    <message>
        <source>{image} cannot be pulled: the model&apos;s catalogue of images has no such name or tag</source>
        <translation>no se puede descargar {image}: el catálogo de imágenes del modelo no tiene ese nombre o esa etiqueta</translation>
    </message>
    <message>
        <source>{image} does not start for the first time without {variable}</source>
        <translation>{image} no arranca por primera vez sin {variable}</translation>
    </message>
    <message>
        <source>nothing listens on port {port}: {image} listens on {its}</source>
        <translation>nada escucha en el puerto {port}: {image} escucha en el {its}</translation>
    </message>
    <message>
        <source>a regular expression cannot look ahead or back here, so this one matches nothing</source>
        <translation>aquí una expresión regular no puede mirar adelante ni atrás, así que esta no encaja con nada</translation>
    </message>
    <message>
        <source>no webhook is called: between versions only the apiVersion changes</source>
        <translation>no se llama a ningún webhook: entre versiones solo cambia apiVersion</translation>
    </message>
    <message>
        <source>there is no audit log: only the labels enforce and warn act</source>
        <translation>no hay registro de auditoría: solo actúan las etiquetas enforce y warn</translation>
    </message>
    <message>
        <source>no controller of this name runs, so the Job gets no pods</source>
        <translation>no se ejecuta ningún controlador con este nombre, así que el Job no recibe pods</translation>
    </message>
    <message>
        <source>only ingress-nginx&apos;s annotations for regular expressions, rewrites, redirects and canaries have an effect</source>
        <translation>de las anotaciones de ingress-nginx solo tienen efecto las de expresiones regulares, reescrituras, redirecciones y canarios</translation>
    </message>
    <message>
        <source>this hook is applied with the rest of its chart, and stays</source>
        <translation>este hook se aplica con el resto de su chart, y se queda</translation>
    </message>
    <message>
        <source>the controller does not read these parameters</source>
        <translation>el controlador no lee estos parámetros</translation>
    </message>
    <message>
        <source>the Gateway passes over this</source>
        <translation>el Gateway pasa esto por alto</translation>
    </message>
    <message>
        <source>no device is allocated</source>
        <translation>no se asigna ningún dispositivo</translation>
    </message>
    <message>
        <source>Services get their addresses from the cluster&apos;s one range</source>
        <translation>los Services reciben sus direcciones del único rango del clúster</translation>
    </message>
    <message>
        <source>no object is changed by it</source>
        <translation>no cambia ningún objeto</translation>
    </message>
    <message>
        <source>all volumes are equally fast</source>
        <translation>todos los volúmenes son igual de rápidos</translation>
    </message>
    <message>
        <source>only the container that has ended is restarted</source>
        <translation>solo se reinicia el contenedor que ha terminado</translation>
    </message>
    <message>
        <source>nothing is cloned: the pod finds an empty folder there. From Kubernetes 1.33 on, a real kubelet does not start it</source>
        <translation>no se clona nada: el pod encuentra ahí una carpeta vacía. Desde Kubernetes 1.33, un kubelet real no lo inicia</translation>
    </message>
    <message>
        <source>its limits apply to each container, where a real kubelet limits their sum</source>
        <translation>sus límites valen para cada contenedor, mientras que un kubelet real limita su suma</translation>
    </message>
    <message>
        <source>Kubernetes {version} drops {field} by default</source>
        <translation>Kubernetes {version} descarta {field} de forma predeterminada</translation>
    </message>
    <message>
        <source>{field} is stored, and its effect is not simulated</source>
        <translation>{field} se guarda, y su efecto no se simula</translation>
    </message>
</context>
<context>
    <name>Trouble</name>
    <message>
        <source>no scheduler is at work</source>
        <translation>no hay scheduler activo</translation>
    </message>
    <message>
        <source>its node is not ready</source>
        <translation>su nodo no está listo</translation>
    </message>
    <message>
        <source>its node is gone</source>
        <translation>su nodo ya no existe</translation>
    </message>
    <message>
        <source>its node does not confirm its end</source>
        <translation>su nodo no confirma su final</translation>
    </message>
    <message>
        <source>its node does not answer</source>
        <translation>su nodo no responde</translation>
    </message>
    <message>
        <source>is not ready</source>
        <translation>no está listo</translation>
    </message>
    <message>
        <source>lacks memory</source>
        <translation>tiene poca memoria</translation>
    </message>
    <message>
        <source>no node has the labels it asks for</source>
        <translation>ningún nodo tiene las etiquetas que pide</translation>
    </message>
    <message>
        <source>lacks a label</source>
        <translation>carece de una etiqueta</translation>
    </message>
    <message>
        <source>no node can reach its volume</source>
        <translation>ningún nodo alcanza su volumen</translation>
    </message>
    <message>
        <source>another pod holds its volume</source>
        <translation>otro pod ocupa su volumen</translation>
    </message>
    <message>
        <source>the volume of its claim is gone</source>
        <translation>el volumen de su claim ya no existe</translation>
    </message>
    <message>
        <source>its claim has no volume</source>
        <translation>su claim no tiene volumen</translation>
    </message>
    <message>
        <source>is cordoned</source>
        <translation>está acordonado</translation>
    </message>
    <message>
        <source>there is no worker</source>
        <translation>no hay ningún worker</translation>
    </message>
    <message>
        <source>lacks CPU</source>
        <translation>tiene poca CPU</translation>
    </message>
    <message>
        <source>lacks disk space</source>
        <translation>tiene poco disco</translation>
    </message>
    <message>
        <source>lacks {rest}</source>
        <translation>carece de {rest}</translation>
    </message>
    <message>
        <source>is full of pods</source>
        <translation>está lleno de pods</translation>
    </message>
    <message>
        <source>it tolerates no node&apos;s taint</source>
        <translation>no tolera el taint de ningún nodo</translation>
    </message>
    <message>
        <source>has a taint</source>
        <translation>tiene un taint</translation>
    </message>
    <message>
        <source>no node has the label it spreads by</source>
        <translation>ningún nodo tiene la etiqueta con que se reparte</translation>
    </message>
    <message>
        <source>the node it asks for is not there</source>
        <translation>el nodo que pide no existe</translation>
    </message>
    <message>
        <source>is not the one it asks for</source>
        <translation>no es el que pide</translation>
    </message>
    <message>
        <source>its affinity rules contradict each other</source>
        <translation>sus reglas de afinidad se contradicen</translation>
    </message>
    <message>
        <source>is near a pod it must avoid</source>
        <translation>está junto a un pod que debe evitar</translation>
    </message>
    <message>
        <source>no node is near the pod it must join</source>
        <translation>ningún nodo está junto al pod que debe acompañar</translation>
    </message>
    <message>
        <source>is far from the pod it must join</source>
        <translation>está lejos del pod que debe acompañar</translation>
    </message>
    <message>
        <source>its pods would be spread unevenly</source>
        <translation>sus pods quedarían mal repartidos</translation>
    </message>
    <message>
        <source>would upset the spread</source>
        <translation>desequilibraría el reparto</translation>
    </message>
    <message>
        <source>has its port taken</source>
        <translation>tiene ocupado su puerto</translation>
    </message>
    <message>
        <source>no node can attach another volume</source>
        <translation>ningún nodo admite otro volumen</translation>
    </message>
    <message>
        <source>is full of volumes</source>
        <translation>está lleno de volúmenes</translation>
    </message>
    <message>
        <source>has its volume in use</source>
        <translation>tiene su volumen en uso</translation>
    </message>
    <message>
        <source>has no volume for it</source>
        <translation>no tiene volumen para él</translation>
    </message>
    <message>
        <source>its claim {name} is being deleted</source>
        <translation>su claim {name} se está borrando</translation>
    </message>
    <message>
        <source>its claim belongs to another pod</source>
        <translation>su claim es de otro pod</translation>
    </message>
    <message>
        <source>its claim has not been made yet</source>
        <translation>su claim aún no se ha creado</translation>
    </message>
    <message>
        <source>its claim {name} is missing</source>
        <translation>falta su claim {name}</translation>
    </message>
    <message>
        <source>1 CPU</source>
        <translation>1 CPU</translation>
    </message>
    <message>
        <source>{n} CPUs</source>
        <translation>{n} CPU</translation>
    </message>
    <message>
        <source>{n} of CPU</source>
        <translation>{n} de CPU</translation>
    </message>
    <message>
        <source>no node can take it</source>
        <translation>ningún nodo puede acogerlo</translation>
    </message>
    <message>
        <source>{one} or {other}</source>
        <translation>{one} o {other}</translation>
    </message>
    <message>
        <source>its node {reasons}</source>
        <translation>su nodo {reasons}</translation>
    </message>
    <message>
        <source>its startup probe fails</source>
        <translation>falla su sonda startup</translation>
    </message>
    <message>
        <source>its {kind} {name} is missing</source>
        <translation>falta su {kind} {name}</translation>
    </message>
    <message>
        <source>its {kind} {name} has no key {key}</source>
        <translation>su {kind} {name} no tiene la clave {key}</translation>
    </message>
    <message>
        <source>its node ran out of memory</source>
        <translation>su nodo se quedó sin memoria</translation>
    </message>
    <message>
        <source>it needs more memory than {limit}</source>
        <translation>necesita más de {limit} de memoria</translation>
    </message>
    <message>
        <source>it ran out of memory</source>
        <translation>se quedó sin memoria</translation>
    </message>
    <message>
        <source>its container ended for an unknown reason</source>
        <translation>su contenedor terminó por una causa desconocida</translation>
    </message>
    <message>
        <source>its node ran out of disk space</source>
        <translation>su nodo se quedó sin espacio en disco</translation>
    </message>
    <message>
        <source>its node ran out of inodes</source>
        <translation>su nodo se quedó sin inodos</translation>
    </message>
    <message>
        <source>its node ran out of process IDs</source>
        <translation>su nodo se quedó sin ID de proceso</translation>
    </message>
    <message>
        <source>it used more disk space than its limit</source>
        <translation>superó su límite de espacio en disco</translation>
    </message>
    <message>
        <source>its node had {conditions}</source>
        <translation>su nodo tenía {conditions}</translation>
    </message>
    <message>
        <source>it was evicted</source>
        <translation>fue desalojado</translation>
    </message>
    <message>
        <source>its node was shut down</source>
        <translation>su nodo se apagó</translation>
    </message>
    <message>
        <source>it made room for a more important pod</source>
        <translation>cedió su lugar a un pod más importante</translation>
    </message>
    <message>
        <source>its program keeps ending</source>
        <translation>su programa termina una y otra vez</translation>
    </message>
    <message>
        <source>it keeps crashing</source>
        <translation>se cae una y otra vez</translation>
    </message>
    <message>
        <source>it crashed with exit code {code}</source>
        <translation>se cayó con el código {code}</translation>
    </message>
    <message>
        <source>its time ran out</source>
        <translation>se le acabó el tiempo</translation>
    </message>
    <message>
        <source>its node has too little CPU free</source>
        <translation>a su nodo le queda poca CPU</translation>
    </message>
    <message>
        <source>its node has too little memory free</source>
        <translation>a su nodo le queda poca memoria</translation>
    </message>
    <message>
        <source>its node is full</source>
        <translation>su nodo está lleno</translation>
    </message>
    <message>
        <source>its node lacks a label it asks for</source>
        <translation>a su nodo le falta una etiqueta que pide</translation>
    </message>
    <message>
        <source>its host port is taken</source>
        <translation>su puerto del nodo está ocupado</translation>
    </message>
    <message>
        <source>it does not tolerate its node&apos;s taint</source>
        <translation>no tolera el taint de su nodo</translation>
    </message>
    <message>
        <source>it has failed</source>
        <translation>ha fallado</translation>
    </message>
    <message>
        <source>no node has {labels}</source>
        <translation>ningún nodo tiene {labels}</translation>
    </message>
    <message>
        <source>its scheduler {name} is missing</source>
        <translation>falta su scheduler {name}</translation>
    </message>
    <message>
        <source>a scheduling gate holds it back</source>
        <translation>lo retiene un scheduling gate</translation>
    </message>
    <message>
        <source>other pods are making room for it</source>
        <translation>otros pods le están haciendo sitio</translation>
    </message>
    <message>
        <source>its volume is not attached</source>
        <translation>su volumen no está conectado</translation>
    </message>
    <message>
        <source>its readiness probe fails</source>
        <translation>falla su sonda readiness</translation>
    </message>
    <message>
        <source>{what} (container {container})</source>
        <translation>{what} (contenedor {container})</translation>
    </message>
    <message>
        <source>its liveness probe fails</source>
        <translation>falla su sonda liveness</translation>
    </message>
    <message>
        <source>its image&apos;s name is not valid</source>
        <translation>el nombre de su imagen no es válido</translation>
    </message>
    <message>
        <source>its image is not on its node</source>
        <translation>su imagen no está en su nodo</translation>
    </message>
    <message>
        <source>its image cannot be downloaded</source>
        <translation>no se puede descargar su imagen</translation>
    </message>
    <message>
        <source>it cannot start</source>
        <translation>no puede arrancar</translation>
    </message>
    <message>
        <source>its command was not found</source>
        <translation>no se encontró su comando</translation>
    </message>
    <message>
        <source>its command may not be run</source>
        <translation>su comando no se puede ejecutar</translation>
    </message>
    <message>
        <source>it may not run as root</source>
        <translation>no puede ejecutarse como root</translation>
    </message>
    <message>
        <source>its emptyDir grew too large</source>
        <translation>su emptyDir creció demasiado</translation>
    </message>
    <message>
        <source>it has no command</source>
        <translation>no tiene comando</translation>
    </message>
    <message>
        <source>its postStart hook fails</source>
        <translation>su hook postStart falla</translation>
    </message>
    <message>
        <source>its image does not seem to exist</source>
        <translation>su imagen no parece existir</translation>
    </message>
    <message>
        <source>it has no node</source>
        <translation>no tiene nodo</translation>
    </message>
    <message>
        <source>it does not stay up</source>
        <translation>no se mantiene en marcha</translation>
    </message>
    <message>
        <source>it is not ready</source>
        <translation>no está listo</translation>
    </message>
    <message>
        <source>it does not run</source>
        <translation>no está en marcha</translation>
    </message>
    <message>
        <source>it runs on without a record</source>
        <translation>sigue en marcha sin registro</translation>
    </message>
    <message>
        <source>no worker is ready</source>
        <translation>ningún worker está listo</translation>
    </message>
    <message>
        <source>every worker is cordoned</source>
        <translation>todos los workers están acordonados</translation>
    </message>
    <message>
        <source>no worker has {cpu} free</source>
        <translation>ningún worker tiene {cpu} sin reservar</translation>
    </message>
    <message>
        <source>no worker has {memory} of memory free</source>
        <translation>ningún worker tiene {memory} de memoria libre</translation>
    </message>
    <message>
        <source>no worker has enough disk free</source>
        <translation>ningún worker tiene bastante disco libre</translation>
    </message>
    <message>
        <source>no worker has enough {rest} free</source>
        <translation>ningún worker tiene bastante {rest}</translation>
    </message>
    <message>
        <source>every worker is full of pods</source>
        <translation>todos los workers están llenos de pods</translation>
    </message>
    <message>
        <source>every worker is short of memory</source>
        <translation>a todos los workers les falta memoria</translation>
    </message>
    <message>
        <source>every worker is near a pod it must avoid</source>
        <translation>cada worker está junto a un pod que debe evitar</translation>
    </message>
    <message>
        <source>its host port is taken on every worker</source>
        <translation>su puerto del host está ocupado en cada worker</translation>
    </message>
    <message>
        <source>every worker {reasons}</source>
        <translation>cada worker {reasons}</translation>
    </message>
    <message>
        <source>cannot reach its volume</source>
        <translation>está separado de su volumen</translation>
    </message>
    <message>
        <source>its node is too small for its new size</source>
        <translation>su nodo es demasiado pequeño para su nuevo tamaño</translation>
    </message>
    <message>
        <source>its new size waits for room</source>
        <translation>su nuevo tamaño espera sitio</translation>
    </message>
    <message>
        <source>its kubelet cannot set its new limits</source>
        <translation>su kubelet no puede aplicar sus nuevos límites</translation>
    </message>
</context>
<context>
    <name>Warnings</name>
    <message>
        <source>without {machine} {left} of {voters} members answer, {needed} are needed: etcd stands still</source>
        <translation>sin {machine} responden {left} de {voters} miembros y hacen falta {needed}: etcd se detiene</translation>
    </message>
    <message>
        <source>{down} of {voters} members are down: without {machine} {left} answer, {needed} are needed, and etcd stands still</source>
        <translation>{down} de {voters} miembros están caídos: sin {machine} responden {left}, hacen falta {needed} y etcd se detiene</translation>
    </message>
    <message>
        <source>with only one member, etcd stops when that member fails</source>
        <translation>con un solo miembro, etcd se para si ese miembro falla</translation>
    </message>
    <message>
        <source>with 2 members, etcd stops when either of them fails</source>
        <translation>con 2 miembros, etcd se para si falla cualquiera de los dos</translation>
    </message>
    <message>
        <source>{voters} members are no safer than {fewer}: either way, etcd can lose only {losses}</source>
        <translation>{voters} miembros no son más seguros que {fewer}: en ambos casos etcd solo puede perder {losses}</translation>
    </message>
</context>
<context>
    <name>WhatIf</name>
    <message>
        <source>in {n|zone|zones} {zones}</source>
        <translation>en {n|la zona|las zonas} {zones}</translation>
    </message>
    <message>
        <source>on {node}</source>
        <translation>en {node}</translation>
    </message>
    <message>
        <source>on {n} nodes</source>
        <translation>en {n} nodos</translation>
    </message>
    <message>
        <source>The real cluster may add nodes.</source>
        <translation>El clúster real puede añadir nodos.</translation>
    </message>
    <message>
        <source>The dump lacks the size of {names}.</source>
        <translation>Al volcado le falta el tamaño de {names}.</translation>
    </message>
    <message>
        <source>{names} may refuse evictions.</source>
        <translation>Los desalojos pueden ser rechazados por {names}.</translation>
    </message>
    <message>
        <source>The dump may have left out {names}.</source>
        <translation>El volcado puede haber omitido {names}.</translation>
    </message>
    <message>
        <source>The dump lacks the CSINodes with the attach limits.</source>
        <translation>Al volcado le faltan los CSINodes con los límites de discos.</translation>
    </message>
    <message>
        <source>The dump lacks the volumes of {names}.</source>
        <translation>Al volcado le faltan los volúmenes de {names}.</translation>
    </message>
    <message>
        <source>Devices of {names} are not modelled.</source>
        <translation>No se modelan los dispositivos de {names}.</translation>
    </message>
    <message>
        <source>The default scheduler stands in for {names}.</source>
        <translation>El scheduler predeterminado sustituye a {names}.</translation>
    </message>
    <message>
        <source>The dump lacks the zones of the external etcd.</source>
        <translation>Al volcado le faltan las zonas del etcd externo.</translation>
    </message>
    <message>
        <source>It is unknown whether etcd runs on {names}.</source>
        <translation>No se sabe si etcd se ejecuta en {names}.</translation>
    </message>
    <message>
        <source>Only the cluster&apos;s quotas count, and not the file&apos;s.</source>
        <translation>Solo cuentan las cuotas del clúster, y no las del archivo.</translation>
    </message>
    <message>
        <source>At first it is refused: {why}.</source>
        <translation>Al principio se rechaza: {why}.</translation>
    </message>
    <message>
        <source>while the old pod holds the disk</source>
        <translation>mientras el pod antiguo retenga el disco</translation>
    </message>
    <message>
        <source>The taint node.kubernetes.io/out-of-service on the dead node ends that.</source>
        <translation>El taint node.kubernetes.io/out-of-service en el nodo caído lo resuelve.</translation>
    </message>
    <message>
        <source>until its pods are admitted</source>
        <translation>hasta que se admitan sus pods</translation>
    </message>
    <message>
        <source>No {name} is left.</source>
        <translation>No queda ningún {name}.</translation>
    </message>
    <message>
        <source>etcd has no quorum: {n} of {all} {all|member|members} {n|runs|run}, and it needs {needed}.</source>
        <translation>etcd no tiene quórum: {n|funciona|funcionan} {n} de {all} {all|miembro|miembros}, y necesita {needed}.</translation>
    </message>
    <message>
        <source>counting needs one Pod or workload other than a DaemonSet, and the file has {n}</source>
        <translation>para contar hace falta un solo Pod o carga de trabajo que no sea un DaemonSet, y el archivo tiene {n}</translation>
    </message>
    <message>
        <source>{pods}, and its disk stays attached to a dead node</source>
        <translation>{pods}, y su disco sigue conectado a un nodo caído</translation>
    </message>
    <message>
        <source>{pods}, and new ones are refused without {place}</source>
        <translation>{pods}, y sin {place} se rechazan los nuevos</translation>
    </message>
    <message>
        <source>The nodes can attach no more disks.</source>
        <translation>Los nodos no pueden conectar más discos.</translation>
    </message>
    <message>
        <source>With preemption of lower-priority pods, {n} {n|fits|fit}.</source>
        <translation>Si se desalojan pods de menor prioridad, {n|cabe|caben} {n}.</translation>
    </message>
    <message>
        <source>The API server refuses its new pods: {why}.</source>
        <translation>El servidor de la API rechaza sus pods nuevos: {why}.</translation>
    </message>
    <message>
        <source>the {n|Service|Services} {names} {n|loses all its|lose all their} pods</source>
        <translation>{n|el Service|los Services} {names} {n|pierde|pierden} todos sus pods</translation>
    </message>
    <message>
        <source>{calm}, but {n} {n|Service loses|Services lose} some requests for {length}</source>
        <translation>{calm}, pero {n} {n|Service pierde|Services pierden} algunas peticiones durante {length}</translation>
    </message>
    <message>
        <source>The dump shows no pod there.</source>
        <translation>El volcado no muestra ningún pod allí.</translation>
    </message>
    <message>
        <source>Nothing goes down</source>
        <translation>Nada se cae</translation>
    </message>
    <message>
        <source>Uncertain:</source>
        <translation>Incierto:</translation>
    </message>
    <message>
        <source>until the node is uncordoned</source>
        <translation>hasta que el nodo vuelva a aceptar pods</translation>
    </message>
    <message>
        <source>until the zone is back</source>
        <translation>hasta que vuelva la zona</translation>
    </message>
    <message>
        <source>until the nodes are back</source>
        <translation>hasta que vuelvan los nodos</translation>
    </message>
    <message>
        <source>until the node is back</source>
        <translation>hasta que vuelva el nodo</translation>
    </message>
    <message>
        <source>Its disk is {where}.</source>
        <translation>Su disco está {where}.</translation>
    </message>
    <message>
        <source>Its pod tolerates a dead node for {length}.</source>
        <translation>Su pod tolera un nodo caído durante {length}.</translation>
    </message>
    <message>
        <source>Its pod tolerates a dead node for ever.</source>
        <translation>Su pod tolera un nodo caído para siempre.</translation>
    </message>
    <message>
        <source>So many nodes are lost that Kubernetes evicts no pod.</source>
        <translation>Se pierden tantos nodos que Kubernetes no desaloja ningún pod.</translation>
    </message>
    <message>
        <source>Its node still waits for its turn to be emptied.</source>
        <translation>Su nodo aún espera su turno para ser vaciado.</translation>
    </message>
    <message>
        <source>until its pod is evicted</source>
        <translation>hasta que se desaloje su pod</translation>
    </message>
    <message>
        <source>until somebody makes it again</source>
        <translation>hasta que alguien lo cree de nuevo</translation>
    </message>
    <message>
        <source>Its pod has no controller that replaces it.</source>
        <translation>Su pod no tiene un controlador que lo reemplace.</translation>
    </message>
    <message>
        <source>Its {kind} is not modelled, and may well replace the pod in the real cluster.</source>
        <translation>Su {kind} no está modelado, y puede que en el clúster real sí reemplace el pod.</translation>
    </message>
    <message>
        <source>until its operator acts</source>
        <translation>hasta que actúe su operador</translation>
    </message>
    <message>
        <source>The Job fails with its pod.</source>
        <translation>El Job falla con su pod.</translation>
    </message>
    <message>
        <source>until there is room</source>
        <translation>hasta que haya sitio</translation>
    </message>
    <message>
        <source>Its pod stays Terminating, and a {kind} replaces only a pod that has ended.</source>
        <translation>Su pod se queda en Terminating, y un {kind} solo reemplaza un pod que ha terminado.</translation>
    </message>
    <message>
        <source>The {kind} waits for another of its pods.</source>
        <translation>El {kind} espera a otro de sus pods.</translation>
    </message>
    <message>
        <source>Without a control plane no pod is replaced.</source>
        <translation>Sin control plane no se reemplaza ningún pod.</translation>
    </message>
    <message>
        <source>until the control plane is back</source>
        <translation>hasta que vuelva el control plane</translation>
    </message>
    <message>
        <source>No node takes its pods.</source>
        <translation>Ningún nodo acepta sus pods.</translation>
    </message>
    <message>
        <source>Its scheduler {name} is not modelled.</source>
        <translation>Su scheduler {name} no está modelado.</translation>
    </message>
    <message>
        <source>The pod that replaces it does not get ready.</source>
        <translation>El pod que lo reemplaza no llega a estar listo.</translation>
    </message>
    <message>
        <source>It has a node, and does not get ready.</source>
        <translation>Tiene un nodo y no llega a estar listo.</translation>
    </message>
    <message>
        <source>until its pod is ready</source>
        <translation>hasta que su pod esté listo</translation>
    </message>
    <message>
        <source>It stays Terminating, because its node is dead.</source>
        <translation>Se queda en Terminating, porque su nodo está caído.</translation>
    </message>
    <message>
        <source>It stays Terminating.</source>
        <translation>Se queda en Terminating.</translation>
    </message>
    <message>
        <source>It has no controller, so kubectl drains its node only with --force.</source>
        <translation>No tiene controlador, así que kubectl solo vacía su nodo con --force.</translation>
    </message>
    <message>
        <source>More than one PodDisruptionBudget covers it, so it cannot be evicted.</source>
        <translation>Lo cubre más de un PodDisruptionBudget, así que no se puede desalojar.</translation>
    </message>
    <message>
        <source>The disruption budget {budget} needs {n} healthy {n|pod|pods} and has {has}.</source>
        <translation>El presupuesto de interrupciones {budget} necesita {n} {n|pod sano|pods sanos} y tiene {has}.</translation>
    </message>
    <message>
        <source>Its eviction gets no answer.</source>
        <translation>Su desalojo no recibe respuesta.</translation>
    </message>
    <message>
        <source>{n|runs|run} again {where}</source>
        <translation>{n|vuelve|vuelven} a ejecutarse {where}</translation>
    </message>
    <message>
        <source>{n|finds|find} no room</source>
        <translation>no {n|encuentra|encuentran} sitio</translation>
    </message>
    <message>
        <source>{n|is|are} tied by a disk {where}</source>
        <translation>{n|depende|dependen} de un disco {where}</translation>
    </message>
    <message>
        <source>Its Service has no pod left, because a DaemonSet&apos;s pods stay with their nodes.</source>
        <translation>A su Service no le queda ningún pod, porque los pods de un DaemonSet se quedan con sus nodos.</translation>
    </message>
    <message>
        <source>A quota refuses the replacement at first, and the controller tries again only now and then.</source>
        <translation>Al principio una cuota rechaza el reemplazo, y el controlador solo lo reintenta de vez en cuando.</translation>
    </message>
    <message>
        <source>{n|belongs to a DaemonSet and stays on its node|belong to DaemonSets and stay on their nodes}</source>
        <translation>{n|es de un DaemonSet y se queda en su nodo|son de DaemonSets y se quedan en sus nodos}</translation>
    </message>
    <message>
        <source>{n|belongs to a DaemonSet and is|belong to DaemonSets and are} not needed</source>
        <translation>{n|es de un DaemonSet y no hace|son de DaemonSets y no hacen} falta</translation>
    </message>
    <message>
        <source>{n|is|are} not needed on another node</source>
        <translation>no {n|hace|hacen} falta en otro nodo</translation>
    </message>
    <message>
        <source>{n|is|are} not replaced</source>
        <translation>no se {n|reemplaza|reemplazan}</translation>
    </message>
    <message>
        <source>{n|does|do} not move</source>
        <translation>no se {n|mueve|mueven}</translation>
    </message>
    <message>
        <source>It has to make room for other pods.</source>
        <translation>Tiene que dejar sitio a otros pods.</translation>
    </message>
    <message>
        <source>Its only pod moves {moves} times, and ends up {where}.</source>
        <translation>Su único pod se mueve {moves} veces y acaba {where}.</translation>
    </message>
    <message>
        <source>Its only pod is replaced {where}.</source>
        <translation>Su único pod se reemplaza {where}.</translation>
    </message>
    <message>
        <source>Its last pod is evicted before another is ready.</source>
        <translation>Su último pod se desaloja antes de que otro esté listo.</translation>
    </message>
    <message>
        <source>Both pods were {where}.</source>
        <translation>Sus dos pods estaban {where}.</translation>
    </message>
    <message>
        <source>All {n} pods were {where}.</source>
        <translation>Sus {n} pods estaban {where}.</translation>
    </message>
    <message>
        <source>pods are evicted, one node every {length}</source>
        <translation>se desalojan los pods, un nodo cada {length}</translation>
    </message>
    <message>
        <source>pods are evicted</source>
        <translation>se desalojan los pods</translation>
    </message>
    <message>
        <source>the last pod has started</source>
        <translation>ha arrancado el último pod</translation>
    </message>
    <message>
        <source>{n} {n|pod|pods} of {name} {n|finds|find} no room.</source>
        <translation>{n} {n|pod|pods} de {name} no {n|encuentra|encuentran} sitio.</translation>
    </message>
    <message>
        <source>No node takes another pod.</source>
        <translation>Ningún nodo admite otro pod.</translation>
    </message>
    <message>
        <source>No node has {amount} left.</source>
        <translation>A ningún nodo le quedan {amount}.</translation>
    </message>
    <message>
        <source>{n|It|Each} asks for {amount} in the pool “{pool}”.</source>
        <translation>{n|Pide|Cada uno pide} {amount} en el grupo «{pool}».</translation>
    </message>
    <message>
        <source>{n|It|Each} asks for {amount}.</source>
        <translation>{n|Pide|Cada uno pide} {amount}.</translation>
    </message>
    <message>
        <source>More nodes would not help.</source>
        <translation>Más nodos no ayudarían.</translation>
    </message>
    <message>
        <source>{more} more {more|node|nodes} would hold {n|it|them}.</source>
        <translation>Con {more} {more|nodo|nodos} más {n|cabría|cabrían}.</translation>
    </message>
    <message>
        <source>{more} more {more|node|nodes} of the pool “{pool}” would hold {n|it|them}.</source>
        <translation>Con {more} {more|nodo|nodos} más del grupo «{pool}» {n|cabría|cabrían}.</translation>
    </message>
    <message>
        <source>{missing}: did you mean {meant}?</source>
        <translation>{missing}: ¿querías decir {meant}?</translation>
    </message>
    <message>
        <source>{missing}; the cluster has {list}</source>
        <translation>{missing}; el clúster tiene {list}</translation>
    </message>
    <message>
        <source>there is no workload {name}</source>
        <translation>no existe la carga de trabajo {name}</translation>
    </message>
    <message>
        <source>the cluster has no node</source>
        <translation>el clúster no tiene ningún nodo</translation>
    </message>
    <message>
        <source>no node has a label that names its zone</source>
        <translation>ningún nodo tiene una etiqueta que diga su zona</translation>
    </message>
    <message>
        <source>no node has the label {key}</source>
        <translation>ningún nodo tiene la etiqueta {key}</translation>
    </message>
    <message>
        <source>there is no node {value}</source>
        <translation>no existe el nodo {value}</translation>
    </message>
    <message>
        <source>there is no pool {value}</source>
        <translation>no existe el grupo {value}</translation>
    </message>
    <message>
        <source>there is no zone {value}</source>
        <translation>no existe la zona {value}</translation>
    </message>
    <message>
        <source>no node has {key}={value}</source>
        <translation>ningún nodo tiene {key}={value}</translation>
    </message>
    <message>
        <source>{name} cannot be scaled</source>
        <translation>{name} no se puede escalar</translation>
    </message>
    <message>
        <source>a workload can have 0 to {most} pods</source>
        <translation>una carga de trabajo puede tener de 0 a {most} pods</translation>
    </message>
    <message>
        <source>{name} has one pod on each of its nodes, and never more</source>
        <translation>{name} tiene un pod en cada uno de sus nodos, y nunca más</translation>
    </message>
    <message>
        <source>add at least one node, and at most {most} in all</source>
        <translation>añade al menos un nodo, y no pases de {most} en total</translation>
    </message>
    <message>
        <source>no worker like {nodes} stands in a zone that is left</source>
        <translation>no hay ningún worker como {nodes} en una zona que quede</translation>
    </message>
    <message>
        <source>the question asks nothing</source>
        <translation>la pregunta no pregunta nada</translation>
    </message>
    <message>
        <source>{n} of {all} nodes {n|is|are} upgraded</source>
        <translation>se {n|actualiza|actualizan} {n} de {all} nodos</translation>
    </message>
    <message>
        <source>Without a control plane no pod is made.</source>
        <translation>Sin control plane no se crea ningún pod.</translation>
    </message>
    <message>
        <source>What is down at the end of the run counts as down for good, though it may come back.</source>
        <translation>Lo que está caído al final de la ejecución cuenta como caído para siempre, aunque podría volver.</translation>
    </message>
    <message>
        <source>No autoscaler adds a node.</source>
        <translation>Ningún autoescalador añade nodos.</translation>
    </message>
    <message>
        <source>Lost machines stay off, and nobody deletes their Nodes.</source>
        <translation>Las máquinas perdidas siguen apagadas, y nadie borra sus Nodes.</translation>
    </message>
    <message>
        <source>A drain runs with --ignore-daemonsets and --delete-emptydir-data, and without --force.</source>
        <translation>Un drain se hace con --ignore-daemonsets y --delete-emptydir-data, y sin --force.</translation>
    </message>
    <message>
        <source>An upgrade takes one node at a time, adds no spare node, and reboots each for {length}.</source>
        <translation>Una actualización va nodo a nodo, no añade ninguno de reserva y reinicia cada uno durante {length}.</translation>
    </message>
    <message>
        <source>Further pods are placed by their requests, and preempt no other pod.</source>
        <translation>Los pods adicionales se colocan según sus requests y no desplazan a ningún otro.</translation>
    </message>
    <message>
        <source>Drain a node</source>
        <translation>Vaciar un nodo</translation>
    </message>
    <message>
        <source>Drain {count} nodes</source>
        <translation>Vaciar {count} nodos</translation>
    </message>
    <message>
        <source>Fill a node</source>
        <translation>Llenar un nodo</translation>
    </message>
    <message>
        <source>Fill {count} nodes</source>
        <translation>Llenar {count} nodos</translation>
    </message>
    <message>
        <source>Lose {count} nodes</source>
        <translation>Perder {count} nodos</translation>
    </message>
    <message>
        <source>Lose its node</source>
        <translation>Perder su nodo</translation>
    </message>
    <message>
        <source>Lose a node</source>
        <translation>Perder un nodo</translation>
    </message>
    <message>
        <source>One ready pod of {wanted}</source>
        <translation>Un solo pod listo de {wanted}</translation>
    </message>
    <message>
        <source>One pod</source>
        <translation>Un solo pod</translation>
    </message>
    <message>
        <source>All {count} pods are on {node}</source>
        <translation>Los {count} pods están en {node}</translation>
    </message>
    <message>
        <source>All {count} pods are in zone {zone}</source>
        <translation>Los {count} pods están en la zona {zone}</translation>
    </message>
    <message>
        <source>{pods}, and nobody replaces it</source>
        <translation>{pods}, y nadie lo reemplaza</translation>
    </message>
    <message>
        <source>{pods}, and its disk is on {node}</source>
        <translation>{pods}, y su disco está en {node}</translation>
    </message>
    <message>
        <source>{pods}, and its disk is in zone {zone}</source>
        <translation>{pods}, y su disco está en la zona {zone}</translation>
    </message>
    <message>
        <source>{pods}, and there is no other node</source>
        <translation>{pods}, y no hay otro nodo</translation>
    </message>
    <message>
        <source>{pods}, and the control plane is lost with {place}</source>
        <translation>{pods}, y el control plane se pierde con {place}</translation>
    </message>
    <message>
        <source>{pods}, and only {place} takes its pods</source>
        <translation>{pods}, y solo {place} acepta sus pods</translation>
    </message>
    <message>
        <source>{pods}, and no room is left without {place}</source>
        <translation>{pods}, y no queda sitio sin {place}</translation>
    </message>
    <message>
        <source>{pods}, and nobody replaces a pod of a StatefulSet on a silent node</source>
        <translation>{pods}, y nadie reemplaza un pod de un StatefulSet en un nodo que calla</translation>
    </message>
    <message>
        <source>down for {length}</source>
        <translation>caída durante {length}</translation>
    </message>
    <message>
        <source>down {until}</source>
        <translation>caída {until}</translation>
    </message>
    <message>
        <source>Without {place}, other pods take its room</source>
        <translation>Sin {place}, otros pods ocupan su sitio</translation>
    </message>
    <message>
        <source>down until its {kind} acts, which is not modelled</source>
        <translation>caída hasta que actúe su {kind}, lo que no se modela</translation>
    </message>
    <message>
        <source>Disks tie {tied} of {count} pods to {place}</source>
        <translation>Los discos atan {tied} de {count} pods a {place}</translation>
    </message>
    <message>
        <source>{missing} of {count} pods stay away</source>
        <translation>{missing} de {count} pods no vuelven</translation>
    </message>
    <message>
        <source>No room is left without {place}</source>
        <translation>No queda sitio sin {place}</translation>
    </message>
    <message>
        <source>Its own rules leave no room without {place}</source>
        <translation>Sus propias reglas no dejan sitio sin {place}</translation>
    </message>
    <message>
        <source>{waiting} of {count} pods {waiting|finds|find} no node</source>
        <translation>{waiting} de {count} pods no {waiting|encuentra|encuentran} nodo</translation>
    </message>
    <message>
        <source>blocks the drain of {node}</source>
        <translation>bloquea el drain de {node}</translation>
    </message>
    <message>
        <source>Without a controller, only --force evicts it</source>
        <translation>Sin controlador, solo --force lo desaloja</translation>
    </message>
    <message>
        <source>{budgets} budgets cover one pod</source>
        <translation>{budgets} presupuestos cubren un mismo pod</translation>
    </message>
    <message>
        <source>Its budget keeps {keeps}, with {ready} of {count} ready</source>
        <translation>Su presupuesto conserva {keeps}, con {ready} de {count} listos</translation>
    </message>
    <message>
        <source>Its budget keeps {keeps} of {count}</source>
        <translation>Su presupuesto conserva {keeps} de {count}</translation>
    </message>
    <message>
        <source>{count} {count|pod requests|pods request} no memory</source>
        <translation>{count} {count|pod no solicita|pods no solicitan} memoria</translation>
    </message>
    <message>
        <source>evicted from a full node, and down for {length}</source>
        <translation>desalojada de un nodo lleno, y caída durante {length}</translation>
    </message>
    <message>
        <source>evicted from a full node</source>
        <translation>desalojada de un nodo lleno</translation>
    </message>
    <message>
        <source>{count} single {count|pod|pods}</source>
        <translation>{count} {count|pod único|pods únicos}</translation>
    </message>
    <message>
        <source>{count} on one node</source>
        <translation>{count} en un solo nodo</translation>
    </message>
    <message>
        <source>{count} in one zone</source>
        <translation>{count} en una sola zona</translation>
    </message>
    <message>
        <source>{count} tied by a disk</source>
        <translation>{count} {count|atada|atadas} por un disco</translation>
    </message>
    <message>
        <source>{count} {count|budget that blocks|budgets that block}</source>
        <translation>{count} {count|presupuesto que bloquea|presupuestos que bloquean}</translation>
    </message>
    <message>
        <source>{count} without room</source>
        <translation>{count} sin sitio</translation>
    </message>
    <message>
        <source>{count} without requests</source>
        <translation>{count} sin solicitudes</translation>
    </message>
    <message>
        <source>{count} that nobody replaces</source>
        <translation>{count} que nadie reemplaza</translation>
    </message>
    <message>
        <source>Its {kind} may undo the change.</source>
        <translation>Su {kind} puede deshacer el cambio.</translation>
    </message>
    <message>
        <source>The dump lacks this manifest, which was rebuilt from its pods. Carry the change over to the real one.</source>
        <translation>Al volcado le falta este manifiesto, que se reconstruyó a partir de sus pods. Lleva el cambio al verdadero.</translation>
    </message>
    <message>
        <source>It runs beside the old {kind}, which you delete afterwards.</source>
        <translation>Funciona junto al {kind} antiguo, que borras después.</translation>
    </message>
    <message>
        <source>It drops the rule that names one node or zone.</source>
        <translation>Quita la regla que nombra un solo nodo o una sola zona.</translation>
    </message>
    <message>
        <source>No manifest adds nodes, so order {nodes}.</source>
        <translation>Ningún manifiesto añade nodos, así que pide {nodes}.</translation>
    </message>
    <message>
        <source>{count} like {node}</source>
        <translation>{count} como {node}</translation>
    </message>
    <message>
        <source>{count} like {node} in zone {zone}</source>
        <translation>{count} como {node} en la zona {zone}</translation>
    </message>
    <message>
        <source>Each further pod begins with an empty disk. The application itself must copy its data.</source>
        <translation>Cada pod adicional empieza con un disco vacío. La propia aplicación debe copiar sus datos.</translation>
    </message>
    <message>
        <source>The application must be able to run twice.</source>
        <translation>La aplicación debe poder ejecutarse dos veces.</translation>
    </message>
    <message>
        <source>Only one zone has nodes that take its pods.</source>
        <translation>Solo una zona tiene nodos que acepten sus pods.</translation>
    </message>
    <message>
        <source>Spread by zone</source>
        <translation>Repartir por zonas</translation>
    </message>
    <message>
        <source>Spread by node</source>
        <translation>Repartir por nodos</translation>
    </message>
    <message>
        <source>Run {count} in a {kind}</source>
        <translation>Ejecutar {count} en un {kind}</translation>
    </message>
    <message>
        <source>Run 2, in two zones</source>
        <translation>Ejecutar 2, en dos zonas</translation>
    </message>
    <message>
        <source>Run {count}, spread by zone</source>
        <translation>Ejecutar {count}, repartidos por zonas</translation>
    </message>
    <message>
        <source>Run {count} pods</source>
        <translation>Ejecutar {count} pods</translation>
    </message>
    <message>
        <source>{remedy}, with {count} more {count|node|nodes}</source>
        <translation>{remedy}, con {count} {count|nodo|nodos} más</translation>
    </message>
    <message>
        <source>Add {count} {count|node|nodes}</source>
        <translation>Añadir {count} {count|nodo|nodos}</translation>
    </message>
    <message>
        <source>Loosen its rules</source>
        <translation>Relajar sus reglas</translation>
    </message>
    <message>
        <source>Leave it one budget</source>
        <translation>Dejarle un solo presupuesto</translation>
    </message>
    <message>
        <source>A drain then takes it down for a while.</source>
        <translation>Un drain la deja entonces caída un rato.</translation>
    </message>
    <message>
        <source>Let it go</source>
        <translation>Dejar que se vaya</translation>
    </message>
    <message>
        <source>Let it keep {count}</source>
        <translation>Dejar que conserve {count}</translation>
    </message>
    <message>
        <source>Set requests</source>
        <translation>Poner solicitudes</translation>
    </message>
    <message>
        <source>{amount} is a guess. Put in what its pods really use.</source>
        <translation>{amount} es una suposición. Pon lo que sus pods usan de verdad.</translation>
    </message>
    <message>
        <source>No weak spot was found in {trials} {trials|trial|trials}.</source>
        <translation>No se encontró ningún punto débil en {trials} {trials|prueba|pruebas}.</translation>
    </message>
    <message>
        <source>{count} weak {count|spot was|spots were} found in {trials} {trials|trial|trials}.</source>
        <translation>Se {count|encontró|encontraron} {count} {count|punto débil|puntos débiles} en {trials} {trials|prueba|pruebas}.</translation>
    </message>
    <message>
        <source>{count} {count|workload has|workloads have} no ready pod today, and {count|was|were} not tried.</source>
        <translation>{count} {count|carga no tiene|cargas no tienen} hoy ningún pod listo, y no se {count|probó|probaron}.</translation>
    </message>
    <message>
        <source>{loss}, the control plane stops.</source>
        <translation>{loss}, el control plane se para.</translation>
    </message>
    <message>
        <source>{refused} {refused|trial|trials} could not run: {why}</source>
        <translation>{refused} {refused|prueba no pudo|pruebas no pudieron} hacerse: {why}</translation>
    </message>
    <message>
        <source>Not every node was lost: only those that hold all pods of a workload, and the fullest of the largest pools.</source>
        <translation>No se perdió cada nodo: solo los que tienen todos los pods de una carga, y los más llenos de los grupos más grandes.</translation>
    </message>
    <message>
        <source>Up to {count} nodes were lost in one trial, which can add to the time that a workload is down.</source>
        <translation>En una misma prueba se perdieron hasta {count} nodos, lo que puede alargar la caída de una carga.</translation>
    </message>
    <message>
        <source>Only the {count} largest zones were lost.</source>
        <translation>Solo se perdieron las {count} zonas más grandes.</translation>
    </message>
    <message>
        <source>No zone was lost, because the nodes&apos; labels do not name several.</source>
        <translation>No se perdió ninguna zona, porque las etiquetas de los nodos no nombran varias.</translation>
    </message>
    <message>
        <source>A node was filled by letting the pods that request no memory grow.</source>
        <translation>Para llenar un nodo se dejó crecer a los pods que no solicitan memoria.</translation>
    </message>
    <message>
        <source>lose {nodes}</source>
        <translation>pierdes {nodes}</translation>
    </message>
    <message>
        <source>drain {nodes}</source>
        <translation>vacías {nodes}</translation>
    </message>
    <message>
        <source>upgrade {nodes}</source>
        <translation>actualizas {nodes}</translation>
    </message>
    <message>
        <source>scale {name} to {n}</source>
        <translation>escalas {name} a {n}</translation>
    </message>
    <message>
        <source>add {n} {n|node|nodes}</source>
        <translation>añades {n} {n|nodo|nodos}</translation>
    </message>
    <message>
        <source>make the change</source>
        <translation>haces el cambio</translation>
    </message>
    <message>
        <source>fill the memory of {node}</source>
        <translation>llenas la memoria de {node}</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Hoy</translation>
    </message>
    <message>
        <source>Without {nodes}</source>
        <translation>Sin {nodes}</translation>
    </message>
    <message>
        <source>If you {changes}</source>
        <translation>Si {changes}</translation>
    </message>
    <message>
        <source>the control plane stops</source>
        <translation>el control plane se detiene</translation>
    </message>
    <message>
        <source>{n} {n|pod blocks|pods block} the drain</source>
        <translation>{n} {n|pod bloquea|pods bloquean} el drain</translation>
    </message>
    <message>
        <source>{name} goes down</source>
        <translation>{name} se cae</translation>
    </message>
    <message>
        <source>{n} workloads go down</source>
        <translation>se caen {n} cargas de trabajo</translation>
    </message>
    <message>
        <source>{n} {n|pod finds|pods find} no room</source>
        <translation>{n} {n|pod no encuentra|pods no encuentran} sitio</translation>
    </message>
    <message>
        <source>{n} {n|pod does|pods do} not run again</source>
        <translation>{n} {n|pod no vuelve|pods no vuelven} a ejecutarse</translation>
    </message>
    <message>
        <source>{n} {n|pod does|pods do} not get ready</source>
        <translation>{n} {n|pod no llega a estar listo|pods no llegan a estar listos}</translation>
    </message>
    <message>
        <source>The longest outage lasts {length}.</source>
        <translation>La caída más larga dura {length}.</translation>
    </message>
    <message>
        <source>It is back after {length}.</source>
        <translation>Vuelve al cabo de {length}.</translation>
    </message>
    <message>
        <source>{name} is back after {length}.</source>
        <translation>{name} vuelve al cabo de {length}.</translation>
    </message>
    <message>
        <source>It stays down {until}.</source>
        <translation>No vuelve {until}.</translation>
    </message>
    <message>
        <source>{name} stays down {until}.</source>
        <translation>{name} no vuelve {until}.</translation>
    </message>
    <message>
        <source>Of the {all}, {name} stays down.</source>
        <translation>De las {all}, {name} no vuelve.</translation>
    </message>
    <message>
        <source>They all stay down.</source>
        <translation>Ninguna vuelve.</translation>
    </message>
    <message>
        <source>One of the {all} stays down.</source>
        <translation>Una de las {all} no vuelve.</translation>
    </message>
    <message>
        <source>{n} of the {all} stay down.</source>
        <translation>{n} de las {all} no vuelven.</translation>
    </message>
    <message>
        <source>No pod runs there.</source>
        <translation>Allí no se ejecuta ningún pod.</translation>
    </message>
    <message>
        <source>The other pods go on running.</source>
        <translation>Los demás pods siguen en marcha.</translation>
    </message>
    <message>
        <source>Then {n} more {n|pod|pods} of {name} {n|fits|fit}, and today {today}.</source>
        <translation>Entonces {n|cabe|caben} {n} {n|pod|pods} más de {name}, y hoy {today}.</translation>
    </message>
    <message>
        <source>No more pods of {name} fit.</source>
        <translation>No cabe ningún pod más de {name}.</translation>
    </message>
    <message>
        <source>{n} more {n|pod|pods} of {name} {n|fits|fit}.</source>
        <translation>{n|Cabe|Caben} {n} {n|pod|pods} más de {name}.</translation>
    </message>
    <message>
        <source>{others} and {last}</source>
        <translation>{others} y {last}</translation>
    </message>
    <message>
        <source>{n} more</source>
        <translation>{n} más</translation>
    </message>
    <message>
        <source>all nodes</source>
        <translation>todos los nodos</translation>
    </message>
    <message>
        <source>the pool “{value}”</source>
        <translation>el grupo «{value}»</translation>
    </message>
    <message>
        <source>zone {value}</source>
        <translation>la zona {value}</translation>
    </message>
    <message>
        <source>the nodes with {key}={value}</source>
        <translation>los nodos con {key}={value}</translation>
    </message>
    <message>
        <source>Lose {nodes}</source>
        <translation>Perder {nodes}</translation>
    </message>
    <message>
        <source>Drain {nodes}</source>
        <translation>Vaciar {nodes}</translation>
    </message>
    <message>
        <source>Upgrade {nodes}</source>
        <translation>Actualizar {nodes}</translation>
    </message>
    <message>
        <source>Scale {name} to {n}</source>
        <translation>Escalar {name} a {n}</translation>
    </message>
    <message>
        <source>Add {n} {n|node|nodes} like {nodes}</source>
        <translation>Añadir {n} {n|nodo|nodos} como {nodes}</translation>
    </message>
    <message>
        <source>Make the change</source>
        <translation>Hacer el cambio</translation>
    </message>
    <message>
        <source>Fill the memory of {node}</source>
        <translation>Llenar la memoria de {node}</translation>
    </message>
    <message>
        <source>How many more pods of {name} fit?</source>
        <translation>¿Cuántos pods más de {name} caben?</translation>
    </message>
    <message>
        <source>A quota of the namespace allows no more.</source>
        <translation>Una cuota del namespace no permite más.</translation>
    </message>
    <message>
        <source>The API server refuses the next pod.</source>
        <translation>El API server rechaza el siguiente pod.</translation>
    </message>
    <message>
        <source>Its host port is taken on the nodes.</source>
        <translation>Su puerto del host está ocupado en los nodos.</translation>
    </message>
    <message>
        <source>The nodes have taints that it does not tolerate.</source>
        <translation>Los nodos tienen taints que no tolera.</translation>
    </message>
    <message>
        <source>No node that takes pods matches its selector.</source>
        <translation>Ningún nodo que acepte pods coincide con su selector.</translation>
    </message>
    <message>
        <source>No node is near the pods that it must be near.</source>
        <translation>Ningún nodo está cerca de los pods junto a los que debe estar.</translation>
    </message>
    <message>
        <source>Anti-affinity leaves no node for another pod.</source>
        <translation>La antiafinidad no deja ningún nodo para otro pod.</translation>
    </message>
    <message>
        <source>One more pod would break its spread constraint.</source>
        <translation>Un pod más rompería su regla de reparto.</translation>
    </message>
    <message>
        <source>No node can give it its volumes.</source>
        <translation>Ningún nodo puede darle sus volúmenes.</translation>
    </message>
    <message>
        <source>No node takes pods.</source>
        <translation>Ningún nodo acepta pods.</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>Room for pods</source>
        <translation>Sitio para pods</translation>
    </message>
    <message>
        <source>{what} runs out first.</source>
        <translation>Lo primero que se agota: {what}.</translation>
    </message>
    <message>
        <source>{what} in the pool “{pool}” runs out first.</source>
        <translation>Lo primero que se agota en el grupo «{pool}»: {what}.</translation>
    </message>
    <message>
        <source>The cluster refuses the change.</source>
        <translation>El clúster rechaza el cambio.</translation>
    </message>
    <message>
        <source>nothing goes down</source>
        <translation>no se cae nada</translation>
    </message>
    <message>
        <source>Nothing can be changed or replaced any more.</source>
        <translation>Ya no se puede cambiar ni reemplazar nada.</translation>
    </message>
    <message>
        <source>The upgrade stops at {node}.</source>
        <translation>La actualización se detiene en {node}.</translation>
    </message>
    <message>
        <source>The run ended after {length}, before all had settled.</source>
        <translation>La ejecución terminó al cabo de {length}, antes de que todo se estabilizara.</translation>
    </message>
    <message>
        <source>It has no fix that the model could try.</source>
        <translation>No tiene ninguna corrección que el modelo pueda probar.</translation>
    </message>
    <message>
        <source>The fix could not be tried: {why}</source>
        <translation>No se pudo probar la corrección: {why}</translation>
    </message>
    <message>
        <source>The fix does not help, because {pod} finds no node: {why}</source>
        <translation>La corrección no ayuda, porque {pod} no encuentra nodo: {why}</translation>
    </message>
    <message>
        <source>The fix does not help, because no pod gets ready.</source>
        <translation>La corrección no ayuda, porque ningún pod llega a estar listo.</translation>
    </message>
    <message>
        <source>The fix helps in part. {weakness}: {cost}.</source>
        <translation>La corrección ayuda en parte. {weakness}: {cost}.</translation>
    </message>
    <message>
        <source>The fix does not help. {weakness}: {cost}.</source>
        <translation>La corrección no ayuda. {weakness}: {cost}.</translation>
    </message>
    <message>
        <source>The fix helps: {name} stays up in {trials} of {trials} trials.</source>
        <translation>La corrección ayuda: {name} sigue en pie en {trials} de {trials} pruebas.</translation>
    </message>
    <message>
        <source>The fix helps: all pods of {name} find a node in {trials} of {trials} trials.</source>
        <translation>La corrección ayuda: todos los pods de {name} encuentran nodo en {trials} de {trials} pruebas.</translation>
    </message>
    <message>
        <source>The fix helps: {name} lets {trials} of {trials} drains pass.</source>
        <translation>La corrección ayuda: {name} deja pasar {trials} de {trials} drains.</translation>
    </message>
    <message>
        <source>The fix helps: the pods of {name} stay, as long as they use no more than they request.</source>
        <translation>La corrección ayuda: los pods de {name} se quedan, mientras no usen más de lo que solicitan.</translation>
    </message>
    <message>
        <source>Spreading moves pods, so it may take more nodes.</source>
        <translation>Repartir mueve pods, así que pueden hacer falta más nodos.</translation>
    </message>
    <message>
        <source>The dump has only the pods of {names}.</source>
        <translation>El volcado solo tiene los pods de {names}.</translation>
    </message>
    <message>
        <source>no known workload goes down</source>
        <translation>no cae ninguna carga conocida</translation>
    </message>
    <message>
        <source>Workloads compete for the last room, so other pods may find none.</source>
        <translation>Las cargas compiten por el último hueco, así que otros pods pueden quedarse sin él.</translation>
    </message>
    <message>
        <source>Its pod cannot be evicted: {why}.</source>
        <translation>No se puede desalojar su pod: {why}.</translation>
    </message>
    <message>
        <source>Only the pods of one node can use the claim {names}.</source>
        <translation>Solo los pods de un nodo pueden usar el claim {names}.</translation>
    </message>
    <message>
        <source>The webhook {names} may refuse its own new pod, and stay down.</source>
        <translation>El webhook {names} puede rechazar su propio pod nuevo y seguir caído.</translation>
    </message>
    <message>
        <source>All nodes count, although the file names {names}.</source>
        <translation>Cuentan todos los nodos, aunque el archivo nombra {names}.</translation>
    </message>
    <message>
        <source>Waiting pods of {names} may take room first.</source>
        <translation>Los pods en espera de {names} pueden ocupar el sitio antes.</translation>
    </message>
    <message>
        <source>The spread of {names} depends on the order of evictions.</source>
        <translation>El reparto de {names} depende del orden de los desalojos.</translation>
    </message>
    <message>
        <source>No {name} leads: the webhook {webhook} does not answer, so none gets the Lease.</source>
        <translation>Ningún {name} lidera: el webhook {webhook} no responde, así que ninguno obtiene el Lease.</translation>
    </message>
    <message>
        <source>Calls of the webhook {names} may time out, and cost the control plane its Leases.</source>
        <translation>Las llamadas al webhook {names} pueden agotar su tiempo, y costarle sus Leases al control plane.</translation>
    </message>
</context>
<context>
    <name>WhatIfText</name>
    <message>
        <source>without requests</source>
        <translation>sin requests</translation>
    </message>
    <message>
        <source>%1 each</source>
        <translation>%1 cada uno</translation>
    </message>
</context>
<context>
    <name>WorkloadForms</name>
    <message>
        <source>Image</source>
        <translation>Imagen</translation>
    </message>
    <message>
        <source>Labels</source>
        <translation>Etiquetas</translation>
    </message>
    <message>
        <source>Labels of its pods</source>
        <translation>Etiquetas de sus pods</translation>
    </message>
    <message>
        <source>Services, policies and budgets find pods by these labels.</source>
        <translation>Los Services, las políticas y los presupuestos encuentran los pods por estas etiquetas.</translation>
    </message>
    <message>
        <source>Uses</source>
        <translation>Usa</translation>
    </message>
    <message>
        <source>The pods read these objects, and do not start while one is missing.</source>
        <translation>Los pods leen estos objetos, y no arrancan mientras falte uno.</translation>
    </message>
    <message>
        <source>The pods ask these Services before they answer.</source>
        <translation>Los pods preguntan a estos Services antes de responder.</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>Réplicas</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Puerto</translation>
    </message>
    <message>
        <source>The program in the container listens on these ports.</source>
        <translation>El programa del contenedor escucha en estos puertos.</translation>
    </message>
    <message>
        <source>Disruption budget</source>
        <translation>Presupuesto (PDB)</translation>
    </message>
    <message>
        <source>A budget makes a drain wait, so that enough pods stay ready.</source>
        <translation>Un presupuesto hace esperar a un drain, para que queden bastantes pods listos.</translation>
    </message>
    <message>
        <source>Completions</source>
        <translation>Sugerencias</translation>
    </message>
    <message>
        <source>At once</source>
        <translation>A la vez</translation>
    </message>
    <message>
        <source>Schedule</source>
        <translation>Horario</translation>
    </message>
    <message>
        <source>every minute</source>
        <translation>cada minuto</translation>
    </message>
    <message>
        <source>every five minutes</source>
        <translation>cada cinco minutos</translation>
    </message>
    <message>
        <source>every hour</source>
        <translation>cada hora</translation>
    </message>
    <message>
        <source>every night at three</source>
        <translation>cada noche a las tres</translation>
    </message>
    <message>
        <source>CPU requested</source>
        <translation>CPU reservada</translation>
    </message>
    <message>
        <source>The scheduler reserves this much CPU on a node; 500m is half a core.</source>
        <translation>El scheduler reserva esta CPU en un nodo; 500m es medio núcleo.</translation>
    </message>
    <message>
        <source>Memory requested</source>
        <translation>Memoria reservada</translation>
    </message>
    <message>
        <source>The scheduler reserves this much memory on a node, such as 256Mi or 2Gi.</source>
        <translation>El scheduler reserva esta memoria en un nodo, por ejemplo 256Mi o 2Gi.</translation>
    </message>
    <message>
        <source>Command</source>
        <translation>Comando</translation>
    </message>
    <message>
        <source>This program runs in place of the image&apos;s own; quotes keep words together.</source>
        <translation>Este programa se ejecuta en lugar del de la imagen; las comillas mantienen juntas las palabras.</translation>
    </message>
    <message>
        <source>that of the image</source>
        <translation>el de la imagen</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Contenedor</translation>
    </message>
    <message>
        <source>Arguments</source>
        <translation>Argumentos</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>if missing</source>
        <translation>si falta</translation>
    </message>
    <message>
        <source>always</source>
        <translation>siempre</translation>
    </message>
    <message>
        <source>never</source>
        <translation>nunca</translation>
    </message>
    <message>
        <source>Pull the image</source>
        <translation>Descargar la imagen</translation>
    </message>
    <message>
        <source>CPU limit</source>
        <translation>Límite de CPU</translation>
    </message>
    <message>
        <source>A container that wants more CPU than this is slowed down.</source>
        <translation>Un contenedor que quiere más CPU que esta se ralentiza.</translation>
    </message>
    <message>
        <source>Memory limit</source>
        <translation>Límite de memoria</translation>
    </message>
    <message>
        <source>A container that uses more memory than this is killed.</source>
        <translation>Un contenedor que usa más memoria que esta se termina a la fuerza.</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>Puertos</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Número</translation>
    </message>
    <message>
        <source>Protocol</source>
        <translation>Protocolo</translation>
    </message>
    <message>
        <source>Key</source>
        <translation>Clave</translation>
    </message>
    <message>
        <source>Variables</source>
        <translation>Variables</translation>
    </message>
    <message>
        <source>a value</source>
        <translation>un valor</translation>
    </message>
    <message>
        <source>the pod</source>
        <translation>el pod</translation>
    </message>
    <message>
        <source>From</source>
        <translation>De</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Campo</translation>
    </message>
    <message>
        <source>All keys as variables</source>
        <translation>Todas las claves como variables</translation>
    </message>
    <message>
        <source>no probe</source>
        <translation>sin sonda</translation>
    </message>
    <message>
        <source>Ready when</source>
        <translation>Listo cuando</translation>
    </message>
    <message>
        <source>First after (s)</source>
        <translation>Primera tras (s)</translation>
    </message>
    <message>
        <source>Every (s)</source>
        <translation>Cada (s)</translation>
    </message>
    <message>
        <source>Timeout (s)</source>
        <translation>Espera (s)</translation>
    </message>
    <message>
        <source>Failures</source>
        <translation>Fallos</translation>
    </message>
    <message>
        <source>Probes</source>
        <translation>Sondas</translation>
    </message>
    <message>
        <source>Alive when</source>
        <translation>Vivo cuando</translation>
    </message>
    <message>
        <source>Started when</source>
        <translation>Arrancado cuando</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Objeto</translation>
    </message>
    <message>
        <source>Storage</source>
        <translation>Discos</translation>
    </message>
    <message>
        <source>Volumes</source>
        <translation>Volúmenes</translation>
    </message>
    <message>
        <source>an empty folder</source>
        <translation>una carpeta vacía</translation>
    </message>
    <message>
        <source>a claim</source>
        <translation>un claim</translation>
    </message>
    <message>
        <source>Mounts</source>
        <translation>Montajes</translation>
    </message>
    <message>
        <source>Volume</source>
        <translation>Volumen</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Carpeta</translation>
    </message>
    <message>
        <source>Read only</source>
        <translation>Solo lectura</translation>
    </message>
    <message>
        <source>Claim templates</source>
        <translation>Plantillas de claim</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Tamaño</translation>
    </message>
    <message>
        <source>Storage class</source>
        <translation>Clase de almacenamiento</translation>
    </message>
    <message>
        <source>a few at a time</source>
        <translation>poco a poco</translation>
    </message>
    <message>
        <source>Replace pods</source>
        <translation>Sustituir los pods</translation>
    </message>
    <message>
        <source>Surge</source>
        <translation>Excedente</translation>
    </message>
    <message>
        <source>Unavailable</source>
        <translation>No disponibles</translation>
    </message>
    <message>
        <source>Ready for at least (s)</source>
        <translation>Listo al menos (s)</translation>
    </message>
    <message>
        <source>Time to end (s)</source>
        <translation>Tiempo para terminar (s)</translation>
    </message>
    <message>
        <source>Revisions kept</source>
        <translation>Revisiones guardadas</translation>
    </message>
    <message>
        <source>Updates</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>all at once</source>
        <translation>todos a la vez</translation>
    </message>
    <message>
        <source>Deadline (s)</source>
        <translation>Plazo (s)</translation>
    </message>
    <message>
        <source>Paused</source>
        <translation>En pausa</translation>
    </message>
    <message>
        <source>Changes of the template wait while this is on.</source>
        <translation>Los cambios de la plantilla esperan mientras esto está activado.</translation>
    </message>
    <message>
        <source>when they are deleted</source>
        <translation>cuando se borran</translation>
    </message>
    <message>
        <source>From pod number</source>
        <translation>Desde el pod número</translation>
    </message>
    <message>
        <source>one after another</source>
        <translation>uno tras otro</translation>
    </message>
    <message>
        <source>Start pods</source>
        <translation>Arrancar los pods</translation>
    </message>
    <message>
        <source>In order, each pod waits until the one before is ready.</source>
        <translation>En orden, cada pod espera a que el anterior esté listo.</translation>
    </message>
    <message>
        <source>after a failure</source>
        <translation>tras un fallo</translation>
    </message>
    <message>
        <source>Restart containers</source>
        <translation>Reiniciar los contenedores</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Se ejecuta</translation>
    </message>
    <message>
        <source>Retries</source>
        <translation>Reintentos</translation>
    </message>
    <message>
        <source>Suspended</source>
        <translation>Suspendido</translation>
    </message>
    <message>
        <source>Nothing new is started while this is on.</source>
        <translation>No se arranca nada nuevo mientras esto está activado.</translation>
    </message>
    <message>
        <source>Deleted after (s)</source>
        <translation>Borrar tras (s)</translation>
    </message>
    <message>
        <source>start another</source>
        <translation>empezar otro</translation>
    </message>
    <message>
        <source>wait</source>
        <translation>esperar</translation>
    </message>
    <message>
        <source>replace it</source>
        <translation>sustituirlo</translation>
    </message>
    <message>
        <source>While a Job still runs</source>
        <translation>Mientras un Job sigue en marcha</translation>
    </message>
    <message>
        <source>Time zone</source>
        <translation>Zona horaria</translation>
    </message>
    <message>
        <source>Jobs kept</source>
        <translation>Jobs guardados</translation>
    </message>
    <message>
        <source>Selector</source>
        <translation>Selector</translation>
    </message>
    <message>
        <source>Headless Service</source>
        <translation>Service headless</translation>
    </message>
    <message>
        <source>Service account</source>
        <translation>Cuenta de servicio</translation>
    </message>
    <message>
        <source>Calls</source>
        <translation>Llama a</translation>
    </message>
</context>
<context>
    <name>YamlDraft</name>
    <message>
        <source>Kubernetes knows no field %1.</source>
        <translation>Kubernetes no conoce el campo %1.</translation>
    </message>
    <message>
        <source>Apply also makes %1.</source>
        <translation>Aplicar también crea %1.</translation>
    </message>
    <message>
        <source>Apply makes %1, and %2 stays: the API changes no name, namespace or kind. F2 on the diagram renames.</source>
        <translation>Aplicar crea %1, y %2 se queda: la API no cambia el nombre, el namespace ni el tipo. F2 en el diagrama cambia el nombre.</translation>
    </message>
    <message>
        <source>The text has no object. Delete on the diagram removes one.</source>
        <translation>El texto no tiene ningún objeto. Supr en el diagrama borra uno.</translation>
    </message>
    <message>
        <source>%1 is gone. Apply recreates it.</source>
        <translation>%1 ya no existe. Aplicar lo crea de nuevo.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::Acts</name>
    <message>
        <source>This part of the cluster cannot be deleted.</source>
        <translation>Esta parte del clúster no se puede borrar.</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Borrar…</translation>
    </message>
    <message>
        <source>Now click on the diagram. Escape cancels.</source>
        <translation>Ahora haz clic en el diagrama. Escape cancela.</translation>
    </message>
    <message>
        <source>This needs a machine: drop it on one, or select one first.</source>
        <translation>Hace falta una máquina: suéltalo sobre una, o selecciónala antes.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::Appearance</name>
    <message>
        <source>Preferences…</source>
        <translation>Preferencias…</translation>
    </message>
    <message>
        <source>Present</source>
        <translation>Presentar</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Claro</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Oscuro</translation>
    </message>
    <message>
        <source>Reduced: short fades</source>
        <translation>Reducido: fundidos breves</translation>
    </message>
    <message>
        <source>Edit panel</source>
        <translation>Panel de edición</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventos</translation>
    </message>
    <message>
        <source>Scheduling queue</source>
        <translation>Cola del planificador</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lección</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Gráficas</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Terminal</translation>
    </message>
    <message>
        <source>Panels at the side</source>
        <translation>Paneles al lado</translation>
    </message>
    <message>
        <source>Palette with names</source>
        <translation>Paleta con nombres</translation>
    </message>
    <message>
        <source>Reset layout</source>
        <translation>Restablecer la disposición</translation>
    </message>
    <message>
        <source>Next panel</source>
        <translation>Panel siguiente</translation>
    </message>
    <message>
        <source>Previous panel</source>
        <translation>Panel anterior</translation>
    </message>
    <message>
        <source>Page Down and Page Up go step by step; Escape ends.</source>
        <translation>Av Pág y Re Pág van paso a paso; Escape termina.</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>Según el sistema</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>Completo</translation>
    </message>
    <message>
        <source>Shell on your real computer</source>
        <translation>Shell en tu ordenador real</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ClientCommands</name>
    <message>
        <source>Connect kubectl…</source>
        <translation>Conectar kubectl…</translation>
    </message>
    <message>
        <source>Open in my browser</source>
        <translation>Abrir en mi navegador</translation>
    </message>
    <message>
        <source>Close the browser&apos;s ports</source>
        <translation>Cerrar los puertos del navegador</translation>
    </message>
    <message>
        <source>Select a Service, an Ingress, or a workload that has a Service first.</source>
        <translation>Selecciona primero un Service, un Ingress o una carga de trabajo que tenga un Service.</translation>
    </message>
    <message>
        <source>%1 is at %2, for this computer alone. Its button beside the timeline closes the port.</source>
        <translation>%1 está en %2, solo para este ordenador. Su botón junto a la línea de tiempo cierra el puerto.</translation>
    </message>
    <message>
        <source>No browser has opened. %1 is at %2, which its button beside the timeline copies.</source>
        <translation>No se ha abierto ningún navegador. %1 está en %2; su botón junto a la línea de tiempo copia la dirección.</translation>
    </message>
    <message>
        <source>Copy the address</source>
        <translation>Copiar la dirección</translation>
    </message>
    <message>
        <source>Close the port</source>
        <translation>Cerrar el puerto</translation>
    </message>
    <message>
        <source>Port %1 is open</source>
        <translation>Puerto %1 abierto</translation>
    </message>
    <message>
        <source>%1 ports are open</source>
        <translation>%1 puertos abiertos</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ClientsBox</name>
    <message>
        <source>kubectl, helm and every other client may talk to this cluster. What they do is seen here, and can be undone. Paste this line into a terminal of this computer:</source>
        <translation>kubectl, helm y cualquier otro cliente pueden hablar con este clúster. Lo que hacen se ve aquí y se puede deshacer. Pega esta línea en un terminal de este equipo:</translation>
    </message>
    <message>
        <source>kubectl is not installed on this computer.</source>
        <translation>kubectl no está instalado en este equipo.</translation>
    </message>
    <message>
        <source>The line for the terminal</source>
        <translation>La línea para el terminal</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>Open in my own terminal</source>
        <translation>Abrir en mi propio terminal</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Detener</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>The terminal did not start.</source>
        <translation>El terminal no arrancó.</translation>
    </message>
    <message>
        <source>The shell that the line is for</source>
        <translation>El shell al que va destinada la línea</translation>
    </message>
    <message>
        <source>Connect kubectl</source>
        <translation>Conectar kubectl</translation>
    </message>
    <message>
        <source>No client can connect now.</source>
        <translation>Ahora no puede conectarse ningún cliente.</translation>
    </message>
    <message>
        <source>Only your own programs on this computer can connect.</source>
        <translation>Solo pueden conectarse tus programas de este equipo.</translation>
    </message>
    <message>
        <source>Allow connections</source>
        <translation>Permitir conexiones</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ClusterChooser</name>
    <message>
        <source>From a dump</source>
        <translation>Desde un volcado</translation>
    </message>
    <message>
        <source>It may be what “kubectl get” or “kubectl cluster-info dump” printed with --all-namespaces, a must-gather, a support bundle, or a snapshot of etcd.</source>
        <translation>Puede ser la salida de «kubectl get» o de «kubectl cluster-info dump» con --all-namespaces, un must-gather, un paquete de soporte o una instantánea de etcd.</translation>
    </message>
    <message>
        <source>Choose &amp;files…</source>
        <translation>Elegir &amp;archivos…</translation>
    </message>
    <message>
        <source>Choose a f&amp;older…</source>
        <translation>Elegir una &amp;carpeta…</translation>
    </message>
    <message>
        <source>From a context of your kubeconfig</source>
        <translation>Desde un contexto de tu kubeconfig</translation>
    </message>
    <message>
        <source>Your own kubectl reads it with “get”, and never asks for Secrets.</source>
        <translation>Tu propio kubectl lo lee con «get» y nunca pide los Secrets.</translation>
    </message>
    <message>
        <source>Looking for contexts…</source>
        <translation>Buscando contextos…</translation>
    </message>
    <message>
        <source>Maqueta works on a copy: nothing reaches your cluster. The values of Secrets are dropped as they are read.</source>
        <translation>Maqueta trabaja sobre una copia: nada llega a tu clúster. Los valores de los Secrets se descartan al leerlos.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>&amp;Read the context</source>
        <translation>&amp;Leer el contexto</translation>
    </message>
    <message>
        <source>Your kubeconfig has no context.</source>
        <translation>Tu kubeconfig no tiene ningún contexto.</translation>
    </message>
    <message>
        <source>1 node</source>
        <translation>1 nodo</translation>
    </message>
    <message>
        <source>%L1 nodes</source>
        <translation>%L1 nodos</translation>
    </message>
    <message>
        <source>1 pod</source>
        <translation>1 pod</translation>
    </message>
    <message>
        <source>%L1 pods</source>
        <translation>%L1 pods</translation>
    </message>
    <message>
        <source>1 workload</source>
        <translation>1 carga de trabajo</translation>
    </message>
    <message>
        <source>%L1 workloads</source>
        <translation>%L1 cargas de trabajo</translation>
    </message>
    <message>
        <source>Assumed</source>
        <translation>Supuesto</translation>
    </message>
    <message>
        <source>Not modelled</source>
        <translation>No modelado</translation>
    </message>
    <message>
        <source>Left out of the copy</source>
        <translation>Omitido en la copia</translation>
    </message>
    <message>
        <source>What the import found</source>
        <translation>Lo que encontró la importación</translation>
    </message>
    <message>
        <source>Show the cluster</source>
        <translation>Ver el clúster</translation>
    </message>
    <message>
        <source>Import a real cluster</source>
        <translation>Importar un clúster real</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ClusterOpener</name>
    <message>
        <source>Reading %1 with your kubectl…</source>
        <translation>Leyendo %1 con tu kubectl…</translation>
    </message>
    <message>
        <source>Reading %1…</source>
        <translation>Leyendo %1…</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Import a real cluster</source>
        <translation>Importar un clúster real</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ComparePane</name>
    <message>
        <source>The cluster on the other branch</source>
        <translation>El clúster en la otra rama</translation>
    </message>
    <message>
        <source>Stop comparing</source>
        <translation>Dejar de comparar</translation>
    </message>
    <message>
        <source>no differences</source>
        <translation>sin diferencias</translation>
    </message>
    <message>
        <source>differences: %1</source>
        <translation>diferencias: %1</translation>
    </message>
    <message>
        <source>the branch you are on</source>
        <translation>la rama en la que estás</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ContainerCommands</name>
    <message>
        <source>Shell in a pod</source>
        <translation>Shell en un pod</translation>
    </message>
    <message>
        <source>Files of a pod</source>
        <translation>Archivos de un pod</translation>
    </message>
    <message>
        <source>Log of a pod</source>
        <translation>Log de un pod</translation>
    </message>
    <message>
        <source>Run container commands</source>
        <translation>Ejecutar comandos de contenedores</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>Open a shell</source>
        <translation>Abrir un shell</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Archivos</translation>
    </message>
    <message>
        <source>Turn it on</source>
        <translation>Activar</translation>
    </message>
    <message>
        <source>Turn it off</source>
        <translation>Desactivar</translation>
    </message>
    <message>
        <source>Containers that start from here on run their command. One that would fail on a real cluster fails here, too.</source>
        <translation>Los contenedores que arranquen desde ahora ejecutan su comando. El que fallaría en un clúster real también falla aquí.</translation>
    </message>
    <message>
        <source>Containers that start from here on do not run their command. The model assumes that they work.</source>
        <translation>Los contenedores que arranquen desde ahora no ejecutan su comando. El modelo supone que funcionan.</translation>
    </message>
    <message>
        <source>The cluster goes on from this moment. What came before can still be read, but not played or undone.</source>
        <translation>El clúster sigue desde este momento. Lo anterior aún se puede leer, pero no reproducir ni deshacer.</translation>
    </message>
    <message>
        <source>%1 has no container at this moment.</source>
        <translation>%1 no tiene ningún contenedor en este momento.</translation>
    </message>
    <message>
        <source>Select a pod or a workload first.</source>
        <translation>Elige antes un pod o una carga.</translation>
    </message>
    <message>
        <source>In which container?</source>
        <translation>¿En qué contenedor?</translation>
    </message>
    <message>
        <source>Files · %1</source>
        <translation>Archivos · %1</translation>
    </message>
    <message>
        <source>Shell · %1</source>
        <translation>Shell · %1</translation>
    </message>
    <message>
        <source>Files to the terminal…</source>
        <translation>Archivos al terminal…</translation>
    </message>
    <message>
        <source>Copy to the terminal</source>
        <translation>Copiar al terminal</translation>
    </message>
    <message>
        <source>A folder to the terminal…</source>
        <translation>Una carpeta al terminal…</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ContainerService</name>
    <message>
        <source>%1 exists. Add ! to replace it, as in :w! NAME</source>
        <translation>%1 ya existe. Añade ! para sustituirlo, como en :w! NOMBRE</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ContainerShellPage</name>
    <message>
        <source>Open a new shell</source>
        <translation>Abrir otro shell</translation>
    </message>
</context>
<context>
    <name>maqueta::app::CourseConnections</name>
    <message>
        <source>Open a lesson</source>
        <translation>Abrir una lección</translation>
    </message>
    <message>
        <source>Lessons and exercises (*.maqueta-lesson *.json);;All files (*)</source>
        <translation>Lecciones y ejercicios (*.maqueta-lesson *.json);;Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Open a course folder</source>
        <translation>Abrir la carpeta de un curso</translation>
    </message>
    <message>
        <source>Maqueta</source>
        <translation>Maqueta</translation>
    </message>
    <message>
        <source>Mark every lesson and exercise of this course as not finished?</source>
        <translation>¿Marcar como pendientes todas las lecciones y los ejercicios de este curso?</translation>
    </message>
    <message>
        <source>&amp;Reset</source>
        <translation>&amp;Borrar el progreso</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Siguiente: %1</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Ejercicio</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lección</translation>
    </message>
    <message>
        <source>Course…</source>
        <translation>Curso…</translation>
    </message>
    <message>
        <source>Choose a demonstration</source>
        <translation>Elegir una demostración</translation>
    </message>
    <message>
        <source>Open a lesson…</source>
        <translation>Abrir una lección…</translation>
    </message>
    <message>
        <source>Open a course folder…</source>
        <translation>Abrir la carpeta de un curso…</translation>
    </message>
    <message>
        <source>Exercise: open a hint</source>
        <translation>Ejercicio: abrir una pista</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>Volver a la lección</translation>
    </message>
    <message>
        <source>Lesson: choose an answer</source>
        <translation>Lección: elegir una respuesta</translation>
    </message>
</context>
<context>
    <name>maqueta::app::DockPages</name>
    <message>
        <source>Events</source>
        <translation>Eventos</translation>
    </message>
    <message>
        <source>Queue</source>
        <translation>Cola</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lección</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Gráficas</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Terminal</translation>
    </message>
    <message>
        <source>Edit</source>
        <translation>Editar</translation>
    </message>
    <message>
        <source>Real shell</source>
        <translation>Shell real</translation>
    </message>
</context>
<context>
    <name>maqueta::app::DocumentFiles</name>
    <message>
        <source>Maqueta</source>
        <translation>Maqueta</translation>
    </message>
    <message>
        <source>Saved to %1</source>
        <translation>Guardado en %1</translation>
    </message>
    <message>
        <source>%1 was changed outside this window since it was opened or saved here.</source>
        <translation>%1 se cambió fuera de esta ventana desde que se abrió o se guardó aquí.</translation>
    </message>
    <message>
        <source>Nothing is written yet.</source>
        <translation>Todavía no se ha escrito nada.</translation>
    </message>
    <message>
        <source>&amp;Keep both</source>
        <translation>&amp;Conservar ambos</translation>
    </message>
    <message>
        <source>&amp;Take theirs</source>
        <translation>&amp;Tomar el suyo</translation>
    </message>
    <message>
        <source>&amp;Overwrite theirs</source>
        <translation>&amp;Sobrescribir el suyo</translation>
    </message>
    <message>
        <source>Keep both: yours is saved as %1</source>
        <translation>Conservar ambos: el tuyo se guarda como %1</translation>
    </message>
    <message>
        <source>%1 is read-only.</source>
        <translation>%1 es de solo lectura.</translation>
    </message>
    <message>
        <source>It stays read-only when it is replaced.</source>
        <translation>Seguirá siendo de solo lectura cuando se sustituya.</translation>
    </message>
    <message>
        <source>&amp;Replace it</source>
        <translation>&amp;Sustituirlo</translation>
    </message>
    <message>
        <source>Save &amp;as…</source>
        <translation>Guardar &amp;como…</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Abrir</translation>
    </message>
    <message>
        <source>Save as</source>
        <translation>Guardar como</translation>
    </message>
    <message>
        <source>%1 is there already.</source>
        <translation>%1 ya está allí.</translation>
    </message>
    <message>
        <source>Save what was changed?</source>
        <translation>¿Guardar los cambios?</translation>
    </message>
    <message>
        <source>Nothing was opened.</source>
        <translation>No se ha abierto nada.</translation>
    </message>
    <message>
        <source>Opening %1: its run of %2 is replayed.</source>
        <translation>Abriendo %1: se repite su ejecución de %2.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>The replay did not lead to what was saved: the run can be read up to %1, and the cluster goes on from its saved state.</source>
        <translation>La repetición no llevó a lo que se guardó: la ejecución se puede leer hasta %1, y el clúster sigue desde su estado guardado.</translation>
    </message>
    <message>
        <source>Another version of Maqueta ran this: it can be read up to %1, and the cluster goes on from there.</source>
        <translation>Otra versión de Maqueta ejecutó esto: se puede leer hasta %1, y el clúster sigue desde ahí.</translation>
    </message>
    <message>
        <source>The manifests are saved to %1</source>
        <translation>Los manifiestos se han guardado en %1</translation>
    </message>
    <message>
        <source>Manifests (*.yaml *.yml)</source>
        <translation>Manifiestos (*.yaml *.yml)</translation>
    </message>
    <message>
        <source>This branch went on from the saved state while the past was replayed: it can be read up to %1.</source>
        <translation>Esta rama siguió desde el estado guardado mientras se reconstruía el pasado: se puede leer hasta %1.</translation>
    </message>
    <message>
        <source>A setting was changed at %1: the run can be read up to there, and the cluster goes on from its saved state.</source>
        <translation>Se cambió un ajuste en %1: la ejecución se puede leer hasta ahí, y el clúster sigue desde su estado guardado.</translation>
    </message>
    <message>
        <source>An older Maqueta ran this: it can be read up to %1, and goes on from there. Its containers do not run their commands; the Cluster menu turns that on.</source>
        <translation>Esto lo ejecutó una Maqueta anterior: se puede leer hasta %1 y sigue desde ahí. Sus contenedores no ejecutan sus comandos; se activa en el menú Clúster.</translation>
    </message>
    <message>
        <source>Preparing “%1”…</source>
        <translation>Preparando «%1»…</translation>
    </message>
    <message>
        <source>This cluster was read from %1. Choose another name.</source>
        <translation>Este clúster se leyó de %1. Elige otro nombre.</translation>
    </message>
    <message>
        <source>A copy: nothing here reaches your cluster</source>
        <translation>Una copia: nada de lo que pasa aquí llega a tu clúster</translation>
    </message>
    <message>
        <source>Save as YAML</source>
        <translation>Guardar como YAML</translation>
    </message>
    <message>
        <source>Maqueta simulations (*.maqueta);;All files (*)</source>
        <translation>Simulaciones de Maqueta (*.maqueta);;Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Submitted as %1. What you do next does not change that file.</source>
        <translation>Entregado como %1. Lo que hagas después no cambia ese archivo.</translation>
    </message>
    <message>
        <source>Dumps of real clusters</source>
        <translation>Volcados de clústeres reales</translation>
    </message>
    <message>
        <source>Simulations, lessons, manifests, and pictures that hold a simulation (*.maqueta *.maqueta-lesson *.yaml *.yml *.json *.tgz *.zip *.svg *.png *.html)</source>
        <translation>Simulaciones, lecciones, manifiestos e imágenes que contienen una simulación (*.maqueta *.maqueta-lesson *.yaml *.yml *.json *.tgz *.zip *.svg *.png *.html)</translation>
    </message>
    <message>
        <source>Save the simulation? The opened files do not keep its run.</source>
        <translation>¿Guardar la simulación? Los archivos abiertos no guardan su ejecución.</translation>
    </message>
    <message>
        <source>&amp;Write to the opened files…</source>
        <translation>&amp;Escribir en los archivos abiertos…</translation>
    </message>
    <message>
        <source>Save what you tried during the lesson?</source>
        <translation>¿Guardar lo que probaste durante la lección?</translation>
    </message>
    <message>
        <source>The picture held no typed lines or values of Secrets: the run can be read up to %1, and the cluster goes on from its saved state.</source>
        <translation>La imagen no contenía líneas escritas ni valores de Secrets: la ejecución se puede leer hasta %1, y el clúster sigue desde su estado guardado.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::EditorConnections</name>
    <message>
        <source>Select an object or a worker first.</source>
        <translation>Selecciona primero un objeto o un worker.</translation>
    </message>
    <message>
        <source>Taints belong to a node: select a worker first.</source>
        <translation>Los taints son de un nodo: selecciona primero un worker.</translation>
    </message>
    <message>
        <source>The %1 %2 is made. Application (4) shows it.</source>
        <translation>Se ha creado %1 %2. Se ve en Aplicación (4).</translation>
    </message>
    <message>
        <source>Edit in a form…</source>
        <translation>Editar en un formulario…</translation>
    </message>
    <message>
        <source>Edit YAML…</source>
        <translation>Editar YAML…</translation>
    </message>
    <message>
        <source>Edit labels…</source>
        <translation>Editar etiquetas…</translation>
    </message>
    <message>
        <source>Edit taints…</source>
        <translation>Editar taints…</translation>
    </message>
    <message>
        <source>Add a note</source>
        <translation>Añadir una nota</translation>
    </message>
    <message>
        <source>Add an arrow</source>
        <translation>Añadir una flecha</translation>
    </message>
    <message>
        <source>Add a frame</source>
        <translation>Añadir un marco</translation>
    </message>
    <message>
        <source>Edit %1…</source>
        <translation>Editar %1…</translation>
    </message>
    <message>
        <source>Edit…</source>
        <translation>Editar…</translation>
    </message>
    <message>
        <source>Your YAML for %1 is not applied yet. Edit YAML shows it.</source>
        <translation>Tu YAML de %1 aún no está aplicado. Editar YAML lo muestra.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ExerciseConnections</name>
    <message>
        <source>The copy that failed</source>
        <translation>La copia que falló</translation>
    </message>
    <message>
        <source>This copy failed: %1.</source>
        <translation>Esta copia falló: %1.</translation>
    </message>
    <message>
        <source>It is only a copy. Your own cluster stays as it is.</source>
        <translation>Solo es una copia. Tu propio clúster se queda como está.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>Skip to the exercise</source>
        <translation>Saltar al ejercicio</translation>
    </message>
    <message>
        <source>Submit</source>
        <translation>Entregar</translation>
    </message>
    <message>
        <source>Submissions (*.maqueta)</source>
        <translation>Entregas (*.maqueta)</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ExportDialog</name>
    <message>
        <source>Legend</source>
        <translation>Leyenda</translation>
    </message>
    <message>
        <source>Caption below</source>
        <translation>Frase al pie</translation>
    </message>
    <message>
        <source>Export the picture</source>
        <translation>Exportar la imagen</translation>
    </message>
    <message>
        <source>Format</source>
        <translation>Formato</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Qué</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Tema</translation>
    </message>
    <message>
        <source>Scale</source>
        <translation>Escala</translation>
    </message>
    <message>
        <source>Export…</source>
        <translation>Exportar…</translation>
    </message>
    <message>
        <source>What is selected</source>
        <translation>Lo seleccionado</translation>
    </message>
    <message>
        <source>The view as it is</source>
        <translation>La vista tal como está</translation>
    </message>
    <message>
        <source>As in the window</source>
        <translation>Como en la ventana</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Claro</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Oscuro</translation>
    </message>
    <message>
        <source>Length</source>
        <translation>Duración</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>Título</translation>
    </message>
    <message>
        <source>Page</source>
        <translation>Página</translation>
    </message>
    <message>
        <source>Namespaces</source>
        <translation>Namespaces</translation>
    </message>
    <message>
        <source>Control plane</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Cargas</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>Tráfico</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
    <message>
        <source>The lesson, with its sentences</source>
        <translation>La lección, con sus frases</translation>
    </message>
    <message>
        <source>Transparent: no background</source>
        <translation>Transparente: sin fondo</translation>
    </message>
    <message>
        <source>View</source>
        <translation>Vista</translation>
    </message>
    <message>
        <source>As written, without state</source>
        <translation>Tal como está escrita, sin estado</translation>
    </message>
    <message>
        <source>Embed the simulation</source>
        <translation>Incluir la simulación</translation>
    </message>
    <message>
        <source> s of animation</source>
        <translation> s de animación</translation>
    </message>
    <message>
        <source>Print layout</source>
        <translation>Diseño de impresión</translation>
    </message>
    <message>
        <source>The whole diagram</source>
        <translation>Todo el diagrama</translation>
    </message>
    <message>
        <source>Choose…</source>
        <translation>Elegir…</translation>
    </message>
    <message>
        <source>Problems and hints</source>
        <translation>Problemas y avisos</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>Detalle</translation>
    </message>
    <message>
        <source>Side file</source>
        <translation>Archivo auxiliar</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>Quitar %1</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Vista general</translation>
    </message>
    <message>
        <source>Normal</source>
        <translation>Normal</translation>
    </message>
    <message>
        <source>Every object</source>
        <translation>Todos los objetos</translation>
    </message>
    <message>
        <source>A YAML file that adds, hides or names calls and groups</source>
        <translation>Un archivo YAML que añade, oculta o nombra llamadas y grupos</translation>
    </message>
    <message>
        <source>With the title</source>
        <translation>Con el título</translation>
    </message>
    <message>
        <source>With the footer</source>
        <translation>Con el pie</translation>
    </message>
    <message>
        <source>Several pages, if one is too small</source>
        <translation>Varias páginas, si una no basta</translation>
    </message>
    <message>
        <source>Begin before the last action</source>
        <translation>Empezar antes de la última acción</translation>
    </message>
    <message>
        <source>Architecture: who talks to whom</source>
        <translation>Arquitectura: quién habla con quién</translation>
    </message>
    <message>
        <source>Storyboard of the last action</source>
        <translation>Viñetas de la última acción</translation>
    </message>
    <message>
        <source>With Secrets, typed lines and files</source>
        <translation>Con Secrets, líneas escritas y archivos</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ExportPreview</name>
    <message>
        <source>It does not fit one page. Use the overview</source>
        <translation>No cabe en una página. Usar la vista general</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vista previa</translation>
    </message>
    <message>
        <source>Arranging the diagram…</source>
        <translation>Organizando el diagrama…</translation>
    </message>
    <message>
        <source>Your arrangement does not fit this page, so the diagram was arranged anew.</source>
        <translation>Tu disposición no cabe en esta página, así que el diagrama se ha reorganizado.</translation>
    </message>
    <message>
        <source>%1 lines</source>
        <translation>%1 líneas</translation>
    </message>
    <message>
        <source>There is nothing to write.</source>
        <translation>No hay nada que escribir.</translation>
    </message>
    <message>
        <source>Nothing that is selected is in the diagram.</source>
        <translation>Nada de lo seleccionado está en el diagrama.</translation>
    </message>
    <message>
        <source>The page has the whole lesson, with its questions.</source>
        <translation>La página tiene la lección entera, con sus preguntas.</translation>
    </message>
    <message>
        <source>Each sentence of the playback gets a picture. The page keeps under 3 MB.</source>
        <translation>Cada frase de la reproducción tiene su imagen. La página no pasa de 3 MB.</translation>
    </message>
    <message>
        <source>%1 × %2 pixels</source>
        <translation>%1 × %2 píxeles</translation>
    </message>
    <message>
        <source>%1 × %2 mm</source>
        <translation>%1 × %2 mm</translation>
    </message>
    <message>
        <source>%1 at %2 dpi</source>
        <translation>%1 a %2 ppp</translation>
    </message>
</context>
<context>
    <name>maqueta::app::FaultActs</name>
    <message>
        <source>Split the network…</source>
        <translation>Dividir la red…</translation>
    </message>
    <message>
        <source>Repair everything</source>
        <translation>Repararlo todo</translation>
    </message>
    <message>
        <source>Pull the cable</source>
        <translation>Desenchufar el cable de red</translation>
    </message>
    <message>
        <source>Plug the cable in</source>
        <translation>Enchufar el cable de red</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>Romper</translation>
    </message>
    <message>
        <source>Crash a process</source>
        <translation>Tumbar un proceso</translation>
    </message>
    <message>
        <source>Start a process</source>
        <translation>Arrancar un proceso</translation>
    </message>
    <message>
        <source>Split it off…</source>
        <translation>Separarla de las demás…</translation>
    </message>
    <message>
        <source>Crash it once</source>
        <translation>Hacerlo caer una vez</translation>
    </message>
    <message>
        <source>Start it</source>
        <translation>Arrancarlo</translation>
    </message>
    <message>
        <source>Make it the leader</source>
        <translation>Hacerlo líder</translation>
    </message>
    <message>
        <source>Which process crashes?</source>
        <translation>¿Qué proceso se cae?</translation>
    </message>
    <message>
        <source>Break it</source>
        <translation>Romper</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Qué</translation>
    </message>
    <message>
        <source>From</source>
        <translation>De</translation>
    </message>
    <message>
        <source>To</source>
        <translation>A</translation>
    </message>
    <message>
        <source>Direction</source>
        <translation>Sentido</translation>
    </message>
    <message>
        <source>How much</source>
        <translation>Cuánto</translation>
    </message>
    <message>
        <source>both ways</source>
        <translation>en ambos sentidos</translation>
    </message>
    <message>
        <source>only from %1 to %2</source>
        <translation>solo de %1 a %2</translation>
    </message>
    <message>
        <source>Network fault…</source>
        <translation>Fallo de red…</translation>
    </message>
    <message>
        <source>Keep it stopped</source>
        <translation>Dejarlo parado</translation>
    </message>
    <message>
        <source>Network fault</source>
        <translation>Fallo de red</translation>
    </message>
    <message>
        <source>A link has two ends: choose two machines.</source>
        <translation>Un enlace tiene dos extremos: elige dos máquinas.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::FileCommands</name>
    <message>
        <source>Open a folder…</source>
        <translation>Abrir una carpeta…</translation>
    </message>
    <message>
        <source>Save to the opened files</source>
        <translation>Guardar en los archivos abiertos</translation>
    </message>
    <message>
        <source>Running cluster with a shop</source>
        <translation>Clúster en marcha con una tienda</translation>
    </message>
    <message>
        <source>Running cluster with a blog</source>
        <translation>Clúster con un blog</translation>
    </message>
    <message>
        <source>Blog</source>
        <translation>Blog</translation>
    </message>
    <message>
        <source>Empty cluster</source>
        <translation>Clúster vacío</translation>
    </message>
    <message>
        <source>3 control planes, 4 workers</source>
        <translation>3 control planes, 4 workers</translation>
    </message>
    <message>
        <source>1 control plane, 2 workers</source>
        <translation>1 control plane, 2 workers</translation>
    </message>
    <message>
        <source>5 control planes, 10 workers</source>
        <translation>5 control planes, 10 workers</translation>
    </message>
    <message>
        <source>3 control planes, 30 workers</source>
        <translation>3 control planes, 30 workers</translation>
    </message>
    <message>
        <source>etcd on its own machines</source>
        <translation>etcd en máquinas propias</translation>
    </message>
    <message>
        <source>Open…</source>
        <translation>Abrir…</translation>
    </message>
    <message>
        <source>Import a real cluster…</source>
        <translation>Importar un clúster real…</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Guardar</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>Guardar como…</translation>
    </message>
    <message>
        <source>Export picture…</source>
        <translation>Exportar imagen…</translation>
    </message>
    <message>
        <source>Save as YAML…</source>
        <translation>Guardar como YAML…</translation>
    </message>
    <message>
        <source>Copy picture</source>
        <translation>Copiar imagen</translation>
    </message>
    <message>
        <source>Quit</source>
        <translation>Salir</translation>
    </message>
    <message>
        <source>Show Maqueta in the Start menu</source>
        <translation>Mostrar Maqueta en el menú Inicio</translation>
    </message>
    <message>
        <source>Show Maqueta in the applications menu</source>
        <translation>Mostrar Maqueta en el menú de aplicaciones</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Clúster nuevo</translation>
    </message>
    <message>
        <source>%1 (not saved)</source>
        <translation>%1 (sin guardar)</translation>
    </message>
    <message>
        <source>A copy</source>
        <translation>Una copia</translation>
    </message>
    <message>
        <source>A copy: nothing here reaches your cluster</source>
        <translation>Una copia: nada de lo que pasa aquí llega a tu clúster</translation>
    </message>
    <message>
        <source>In this simulation containers do not run their commands. The Cluster menu turns that on.</source>
        <translation>En esta simulación los contenedores no ejecutan sus comandos. Se activa en el menú Clúster.</translation>
    </message>
    <message>
        <source>Course cluster</source>
        <translation>Clúster para cursos</translation>
    </message>
    <message>
        <source>%1 (the open cluster)</source>
        <translation>%1 (el clúster abierto)</translation>
    </message>
    <message>
        <source>The next cluster from File &gt; New gets %1.</source>
        <translation>El próximo clúster de Archivo &gt; Nuevo tendrá %1.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::FileCopier</name>
    <message>
        <source>Copying…</source>
        <translation>Copiando…</translation>
    </message>
    <message>
        <source>Nothing was copied: %1</source>
        <translation>No se ha copiado nada: %1</translation>
    </message>
    <message>
        <source>Maqueta</source>
        <translation>Maqueta</translation>
    </message>
    <message>
        <source>Files that are there already, with other contents (%1): %2</source>
        <translation>Archivos que ya existen con otro contenido (%1): %2</translation>
    </message>
    <message>
        <source>&amp;Keep them</source>
        <translation>C&amp;onservarlos</translation>
    </message>
    <message>
        <source>&amp;Replace them</source>
        <translation>&amp;Sustituirlos</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>No se ha escrito nada.</translation>
    </message>
    <message>
        <source>Files copied to %1: %2.</source>
        <translation>Archivos copiados en %1: %2.</translation>
    </message>
    <message>
        <source>There already: %1.</source>
        <translation>Ya estaban: %1.</translation>
    </message>
    <message>
        <source>Left out as pictures, links, hidden folders or too large (%1): %2</source>
        <translation>Omitidos por ser imágenes, enlaces, carpetas ocultas o demasiado grandes (%1): %2</translation>
    </message>
</context>
<context>
    <name>maqueta::app::FileEditors</name>
    <message>
        <source>Files · %1</source>
        <translation>Archivos · %1</translation>
    </message>
    <message>
        <source>Maqueta</source>
        <translation>Maqueta</translation>
    </message>
    <message>
        <source>Save the changes to %1?</source>
        <translation>¿Guardar los cambios de %1?</translation>
    </message>
</context>
<context>
    <name>maqueta::app::FindAction</name>
    <message>
        <source>What was found</source>
        <translation>Lo encontrado</translation>
    </message>
    <message>
        <source>No matches.</source>
        <translation>Sin resultados.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::FirstSteps</name>
    <message>
        <source>First steps</source>
        <translation>Primeros pasos</translation>
    </message>
</context>
<context>
    <name>maqueta::app::GlossaryBox</name>
    <message>
        <source>Glossary</source>
        <translation>Glosario</translation>
    </message>
    <message>
        <source>Search a word</source>
        <translation>Busca una palabra</translation>
    </message>
    <message>
        <source>Words</source>
        <translation>Palabras</translation>
    </message>
    <message>
        <source>No such word.</source>
        <translation>No hay tal palabra.</translation>
    </message>
    <message>
        <source>In the glossary: %1</source>
        <translation>En el glosario: %1</translation>
    </message>
</context>
<context>
    <name>maqueta::app::GoalConnections</name>
    <message>
        <source>This has no goal to offer. Try a machine, a workload or a Service.</source>
        <translation>Esto no ofrece ningún objetivo. Prueba con una máquina, una carga o un Service.</translation>
    </message>
    <message>
        <source>add a goal</source>
        <translation>añadir un objetivo</translation>
    </message>
    <message>
        <source>Enter adds it</source>
        <translation>Intro lo añade</translation>
    </message>
</context>
<context>
    <name>maqueta::app::Help</name>
    <message>
        <source>All symbols</source>
        <translation>Todos los símbolos</translation>
    </message>
    <message>
        <source>Glossary</source>
        <translation>Glosario</translation>
    </message>
    <message>
        <source>About Maqueta</source>
        <translation>Acerca de Maqueta</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>Manual</translation>
    </message>
    <message>
        <source>Keyboard shortcuts</source>
        <translation>Atajos de teclado</translation>
    </message>
    <message>
        <source>Maqueta %1
A visual simulator of a Kubernetes cluster.
GPL-3.0-or-later</source>
        <translation>Maqueta %1
Un simulador visual de un clúster de Kubernetes.
GPL-3.0-or-later</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ImportForm</name>
    <message>
        <source>The current cluster</source>
        <translation>El clúster actual</translation>
    </message>
    <message>
        <source>A new cluster</source>
        <translation>Un clúster nuevo</translation>
    </message>
    <message>
        <source>For the objects that name no namespace</source>
        <translation>Para los objetos que no indican un namespace</translation>
    </message>
    <message>
        <source>Only those of the chart</source>
        <translation>Solo los del chart</translation>
    </message>
    <message>
        <source>Values files</source>
        <translation>Archivos de valores</translation>
    </message>
    <message>
        <source>Add…</source>
        <translation>Añadir…</translation>
    </message>
    <message>
        <source>key=value; other.key=value</source>
        <translation>clave=valor; otra.clave=valor</translation>
    </message>
    <message>
        <source>group/version</source>
        <translation>grupo/versión</translation>
    </message>
    <message>
        <source>Allow it to run helm, which may download charts</source>
        <translation>Permitir que ejecute helm, que puede descargar charts</translation>
    </message>
    <message>
        <source>Apply to</source>
        <translation>Aplicar en</translation>
    </message>
    <message>
        <source>Namespace</source>
        <translation>Namespace</translation>
    </message>
    <message>
        <source>Set values</source>
        <translation>Fijar valores</translation>
    </message>
    <message>
        <source>More API versions</source>
        <translation>Más versiones de la API</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ImportReview</name>
    <message>
        <source>Reading…</source>
        <translation>Leyendo…</translation>
    </message>
    <message>
        <source>Applied: %1</source>
        <translation>Aplicado: %1</translation>
    </message>
    <message>
        <source>%1 files</source>
        <translation>%1 archivos</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 y %2 más</translation>
    </message>
    <message>
        <source>Apply files</source>
        <translation>Aplicar archivos</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Apply the rest</source>
        <translation>Aplicar el resto</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Aplicar</translation>
    </message>
    <message>
        <source>What the files bring</source>
        <translation>Lo que traen los archivos</translation>
    </message>
    <message>
        <source>Refused</source>
        <translation>Rechazado</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Avisos</translation>
    </message>
    <message>
        <source>Runs</source>
        <translation>Se ejecuta</translation>
    </message>
    <message>
        <source>Runs without</source>
        <translation>Funciona sin</translation>
    </message>
    <message>
        <source>Only kept: nothing in this model acts on it</source>
        <translation>Solo guardado: nada en este modelo actúa sobre ello</translation>
    </message>
    <message>
        <source>Missing</source>
        <translation>Falta</translation>
    </message>
    <message>
        <source>one object</source>
        <translation>un objeto</translation>
    </message>
    <message>
        <source>%1 objects</source>
        <translation>%1 objetos</translation>
    </message>
    <message>
        <source>Nothing can be applied.</source>
        <translation>No se puede aplicar nada.</translation>
    </message>
    <message>
        <source>The cluster refuses %1.</source>
        <translation>El clúster rechaza %1.</translation>
    </message>
    <message>
        <source>The model runs %1.</source>
        <translation>El modelo ejecuta %1.</translation>
    </message>
    <message>
        <source>The model only keeps %1.</source>
        <translation>El modelo solo guarda %1.</translation>
    </message>
    <message>
        <source>Also created</source>
        <translation>También se crea</translation>
    </message>
    <message>
        <source>The files use this namespace, and the cluster does not have it yet.</source>
        <translation>Los archivos usan este namespace y el clúster aún no lo tiene.</translation>
    </message>
    <message>
        <source>Will not work as written</source>
        <translation>No funcionará tal como está</translation>
    </message>
    <message>
        <source>Assumed to work</source>
        <translation>Se supone que funciona</translation>
    </message>
</context>
<context>
    <name>maqueta::app::KeysSheet</name>
    <message>
        <source>Keys</source>
        <translation>Teclas</translation>
    </message>
    <message>
        <source>Diagram and timeline</source>
        <translation>Diagrama y línea de tiempo</translation>
    </message>
</context>
<context>
    <name>maqueta::app::MachineActs</name>
    <message>
        <source>Add a worker</source>
        <translation>Añadir un worker</translation>
    </message>
    <message>
        <source>Custom worker…</source>
        <translation>Worker a medida…</translation>
    </message>
    <message>
        <source>Control-plane machine</source>
        <translation>Máquina del control plane</translation>
    </message>
    <message>
        <source>Machine for etcd</source>
        <translation>Máquina para etcd</translation>
    </message>
    <message>
        <source>Switch off the leader</source>
        <translation>Apagar al líder</translation>
    </message>
    <message>
        <source>Cut the power</source>
        <translation>Cortar la corriente</translation>
    </message>
    <message>
        <source>Switch it on</source>
        <translation>Encender</translation>
    </message>
    <message>
        <source>Remove the machine</source>
        <translation>Quitar la máquina</translation>
    </message>
    <message>
        <source>Uncordon</source>
        <translation>Uncordon (volver a admitir pods)</translation>
    </message>
    <message>
        <source>Cordon</source>
        <translation>Cordon (no admitir más pods)</translation>
    </message>
    <message>
        <source>Drain</source>
        <translation>Drain (desalojar sus pods)</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>Create a pod here (nodeName)</source>
        <translation>Crear un pod aquí (nodeName)</translation>
    </message>
    <message>
        <source>Remove the out-of-service taint</source>
        <translation>Quitar el taint out-of-service</translation>
    </message>
    <message>
        <source>Taint it as out-of-service</source>
        <translation>Ponerle el taint out-of-service</translation>
    </message>
    <message>
        <source>Delete the Node object</source>
        <translation>Borrar el objeto Node</translation>
    </message>
    <message>
        <source>Delete %1</source>
        <translation>Borrar %1</translation>
    </message>
    <message>
        <source>Cut its power; its disk stays</source>
        <translation>Cortar su corriente; su disco se queda</translation>
    </message>
    <message>
        <source>Take the machine away, with its disk</source>
        <translation>Llevarse la máquina, con su disco</translation>
    </message>
    <message>
        <source>Delete the Node object only</source>
        <translation>Borrar solo el objeto Node</translation>
    </message>
    <message>
        <source>etcd has no leader at this moment.</source>
        <translation>etcd no tiene líder en este momento.</translation>
    </message>
    <message>
        <source>Add the machine?</source>
        <translation>¿Añadir la máquina?</translation>
    </message>
    <message>
        <source>Add it</source>
        <translation>Añadirlo</translation>
    </message>
    <message>
        <source>New worker</source>
        <translation>Worker nuevo</translation>
    </message>
    <message>
        <source>CPUs</source>
        <translation>CPU</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Memoria</translation>
    </message>
    <message>
        <source>Zone</source>
        <translation>Zona</translation>
    </message>
    <message>
        <source>When pods fit nowhere</source>
        <translation>Cuando los pods no caben en ningún sitio</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Aplicar</translation>
    </message>
    <message>
        <source>none</source>
        <translation>ninguno</translation>
    </message>
    <message>
        <source>Order at most so many workers</source>
        <translation>Pedir como máximo tantos workers</translation>
    </message>
    <message>
        <source>Remove %1?</source>
        <translation>¿Quitar %1?</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Quitar</translation>
    </message>
    <message>
        <source>By force: etcd is not asked</source>
        <translation>Por la fuerza: no se pregunta a etcd</translation>
    </message>
    <message>
        <source>The machine is pulled out with its disk. Its member is missed until the others take it out of etcd.</source>
        <translation>La máquina se arranca con su disco. Su miembro falta hasta que los demás lo sacan de etcd.</translation>
    </message>
    <message>
        <source>First its etcd member leaves, and the others must agree. Then the machine goes, with its disk.</source>
        <translation>Primero sale su miembro de etcd, con el acuerdo de los demás. Después se va la máquina, con su disco.</translation>
    </message>
    <message>
        <source>Order workers automatically…</source>
        <translation>Pedir workers automáticamente…</translation>
    </message>
    <message>
        <source>etcd does not agree. By force, the machine is removed anyway.</source>
        <translation>etcd no está de acuerdo. Por la fuerza se va de todos modos.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::MainWindow</name>
    <message>
        <source>The cluster</source>
        <translation>El clúster</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ManifestSaver</name>
    <message>
        <source>No file was changed.</source>
        <translation>No se cambió ningún archivo.</translation>
    </message>
    <message>
        <source>Saved to %1.</source>
        <translation>Guardado en %1.</translation>
    </message>
    <message>
        <source>%1 is gone or cannot be read, and is not written.</source>
        <translation>%1 ya no existe o no se puede leer, y no se escribe.</translation>
    </message>
    <message>
        <source>The file is read-only.</source>
        <translation>El archivo es de solo lectura.</translation>
    </message>
    <message>
        <source>The file has hard links, which would keep the old text.</source>
        <translation>El archivo tiene enlaces duros, que conservarían el texto anterior.</translation>
    </message>
    <message>
        <source>%1 was changed outside this window meanwhile. Save again.</source>
        <translation>%1 cambió mientras tanto fuera de esta ventana. Vuelve a guardar.</translation>
    </message>
    <message>
        <source>These files were not written:</source>
        <translation>Estos archivos no se escribieron:</translation>
    </message>
    <message>
        <source>Some changes have no file to go to, such as those of a chart. Use Save as YAML for: %1</source>
        <translation>Algunos cambios no tienen archivo de destino, como los de un chart. Guardar como YAML conserva: %1</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ManualBox</name>
    <message>
        <source>Search the manual</source>
        <translation>Buscar en el manual</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>Manual</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Contenido</translation>
    </message>
    <message>
        <source>No page has these words.</source>
        <translation>Ninguna página tiene estas palabras.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ObjectActs</name>
    <message>
        <source>ClusterIP: inside the cluster</source>
        <translation>ClusterIP: dentro del clúster</translation>
    </message>
    <message>
        <source>NodePort: on every node, too</source>
        <translation>NodePort: también en cada nodo</translation>
    </message>
    <message>
        <source>LoadBalancer: from outside</source>
        <translation>LoadBalancer: desde fuera</translation>
    </message>
    <message>
        <source>Deploy an app</source>
        <translation>Desplegar una app</translation>
    </message>
    <message>
        <source>Apply files…</source>
        <translation>Aplicar ficheros…</translation>
    </message>
    <message>
        <source>Expose a workload…</source>
        <translation>Exponer una carga de trabajo (expose)…</translation>
    </message>
    <message>
        <source>Expose…</source>
        <translation>Exponer (expose)…</translation>
    </message>
    <message>
        <source>A Service leads to the pods of a workload: make one first.</source>
        <translation>Un Service lleva a los pods de una carga de trabajo: crea una primero.</translation>
    </message>
    <message>
        <source>Expose a workload</source>
        <translation>Exponer una carga de trabajo</translation>
    </message>
    <message>
        <source>Expose %1</source>
        <translation>Exponer %1</translation>
    </message>
    <message>
        <source>Make the Service</source>
        <translation>Crear el Service</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>Carga de trabajo</translation>
    </message>
    <message>
        <source>Port of the Service</source>
        <translation>Puerto del Service</translation>
    </message>
    <message>
        <source>Port of the pods</source>
        <translation>Puerto de los pods</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Tipo</translation>
    </message>
    <message>
        <source>Apply manifests</source>
        <translation>Aplicar manifiestos</translation>
    </message>
    <message>
        <source>Manifests (*.yaml *.yml *.json *.tgz);;All files (*)</source>
        <translation>Manifiestos (*.yaml *.yml *.json *.tgz);;Todos los ficheros (*)</translation>
    </message>
</context>
<context>
    <name>maqueta::app::PictureSaver</name>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
    <message>
        <source>Export the picture</source>
        <translation>Exportar la imagen</translation>
    </message>
    <message>
        <source>cluster</source>
        <translation>clúster</translation>
    </message>
    <message>
        <source>A picture&apos;s name ends in %1.</source>
        <translation>El nombre de una imagen acaba en %1.</translation>
    </message>
    <message>
        <source>Writing %1…</source>
        <translation>Escribiendo %1…</translation>
    </message>
    <message>
        <source>Written to %1</source>
        <translation>Escrito en %1</translation>
    </message>
    <message>
        <source>Nothing was written.</source>
        <translation>No se ha escrito nada.</translation>
    </message>
    <message>
        <source>The picture is on the clipboard</source>
        <translation>La imagen está en el portapapeles</translation>
    </message>
    <message>
        <source>Export the lesson as a web page</source>
        <translation>Exportar la lección como página web</translation>
    </message>
    <message>
        <source>A web page&apos;s name ends in .html.</source>
        <translation>El nombre de una página web termina en .html.</translation>
    </message>
    <message>
        <source>Save the lesson as a sheet</source>
        <translation>Guardar la lección como hoja</translation>
    </message>
    <message>
        <source>%1-answers</source>
        <translation>%1-respuestas</translation>
    </message>
    <message>
        <source>Written to %1, without the values of Secrets, typed lines, logs, your files and those of pods</source>
        <translation>Escrito en %1, sin los valores de los Secrets, las líneas escritas, los logs, tus archivos ni los de los pods</translation>
    </message>
    <message>
        <source>Arranging the diagram…</source>
        <translation>Organizando el diagrama…</translation>
    </message>
    <message>
        <source>Written to %1, without typed lines, logs and your files. Files in pods stay</source>
        <translation>Escrito en %1, sin las líneas escritas, los logs ni tus archivos. Los archivos de los pods se quedan</translation>
    </message>
</context>
<context>
    <name>maqueta::app::PinConnections</name>
    <message>
        <source>make hints</source>
        <translation>crear pistas</translation>
    </message>
    <message>
        <source>Ctrl+B ends the bold half</source>
        <translation>Ctrl+B termina la negrita</translation>
    </message>
    <message>
        <source>Click what must be true at the end.</source>
        <translation>Haz clic en lo que debe cumplirse al final.</translation>
    </message>
    <message>
        <source>Space lets time run</source>
        <translation>Espacio deja correr el tiempo</translation>
    </message>
    <message>
        <source>Esc stops choosing</source>
        <translation>Esc deja de elegir</translation>
    </message>
    <message>
        <source>A hint belongs to an exercise. Press T where the students take over.</source>
        <translation>Una pista es parte de un ejercicio. Pulsa T donde empiecen los alumnos.</translation>
    </message>
    <message>
        <source>An exercise has %1 hints at most.</source>
        <translation>Un ejercicio tiene %1 pistas como máximo.</translation>
    </message>
    <message>
        <source>point at a thing</source>
        <translation>señalar algo</translation>
    </message>
    <message>
        <source>The whole task</source>
        <translation>Toda la tarea</translation>
    </message>
    <message>
        <source>Goal %1</source>
        <translation>Objetivo %1</translation>
    </message>
    <message>
        <source>There is no further hint to make of these actions.</source>
        <translation>De estas acciones no sale ninguna pista más.</translation>
    </message>
    <message>
        <source>A click on the diagram points</source>
        <translation>Un clic en el diagrama señala</translation>
    </message>
    <message>
        <source>The background stands for the whole cluster.</source>
        <translation>El fondo representa todo el clúster.</translation>
    </message>
    <message>
        <source>Type the sentence here, or at its marker.</source>
        <translation>Escribe la frase aquí o en su marcador.</translation>
    </message>
    <message>
        <source>place the exercise start</source>
        <translation>colocar el inicio del ejercicio</translation>
    </message>
    <message>
        <source>add a marker</source>
        <translation>añadir un marcador</translation>
    </message>
    <message>
        <source>change a marker</source>
        <translation>cambiar un marcador</translation>
    </message>
    <message>
        <source>move a marker</source>
        <translation>mover un marcador</translation>
    </message>
    <message>
        <source>remove a marker</source>
        <translation>quitar un marcador</translation>
    </message>
</context>
<context>
    <name>maqueta::app::Popover</name>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
</context>
<context>
    <name>maqueta::app::PreferencesDialog</name>
    <message>
        <source>Preferences</source>
        <translation>Preferencias</translation>
    </message>
    <message>
        <source>Language</source>
        <translation>Idioma</translation>
    </message>
    <message>
        <source>Theme</source>
        <translation>Tema</translation>
    </message>
    <message>
        <source>Theme when presenting</source>
        <translation>Tema al presentar</translation>
    </message>
    <message>
        <source>Motion</source>
        <translation>Movimiento</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Claro</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Oscuro</translation>
    </message>
    <message>
        <source>Reduced: short fades</source>
        <translation>Reducido: fundidos breves</translation>
    </message>
    <message>
        <source>Memory for going back</source>
        <translation>Memoria para volver atrás</translation>
    </message>
    <message>
        <source>%1 MiB in use</source>
        <translation>%1 MiB en uso</translation>
    </message>
    <message>
        <source>What was changed is kept within seconds in %1, never over your own file, and offered again after a crash.</source>
        <translation>Lo que se cambia se guarda en segundos en %1, nunca sobre tu propio archivo, y se ofrece de nuevo tras un fallo.</translation>
    </message>
    <message>
        <source>Text size</source>
        <translation>Tamaño del texto</translation>
    </message>
    <message>
        <source>System default</source>
        <translation>Según el sistema</translation>
    </message>
    <message>
        <source>Full</source>
        <translation>Completo</translation>
    </message>
</context>
<context>
    <name>maqueta::app::RecordingConnections</name>
    <message>
        <source>Save for the class…</source>
        <translation>Guardar para la clase…</translation>
    </message>
    <message>
        <source>End the recording…</source>
        <translation>Terminar la grabación…</translation>
    </message>
    <message>
        <source>Not in this exercise: open another cluster to record one of your own.</source>
        <translation>No en este ejercicio: abre otro clúster para grabar uno propio.</translation>
    </message>
    <message>
        <source>End the recording</source>
        <translation>Terminar la grabación</translation>
    </message>
    <message>
        <source>The cluster and its run stay, and so do the lesson files that you have saved.</source>
        <translation>El clúster y su ejecución se conservan, igual que los archivos de lección que hayas guardado.</translation>
    </message>
    <message>
        <source>Back to the recording</source>
        <translation>Volver a la grabación</translation>
    </message>
    <message>
        <source>Recording an exercise</source>
        <translation>Grabando un ejercicio</translation>
    </message>
    <message>
        <source>Recording a lesson</source>
        <translation>Grabando una lección</translation>
    </message>
    <message>
        <source>It is saved as soon as its check has passed.</source>
        <translation>Se guardará en cuanto supere la comprobación.</translation>
    </message>
    <message>
        <source>It is not ready for a class, but Ctrl+S saves the recording as it is. %1</source>
        <translation>Aún no sirve para una clase, pero Ctrl+S guarda la grabación tal como está. %1</translation>
    </message>
    <message>
        <source>Save for the class</source>
        <translation>Guardar para la clase</translation>
    </message>
    <message>
        <source>Lessons (*.maqueta-lesson)</source>
        <translation>Lecciones (*.maqueta-lesson)</translation>
    </message>
    <message>
        <source>%1-with-solution</source>
        <translation>%1-con-solucion</translation>
    </message>
    <message>
        <source>%1 is there already.</source>
        <translation>%1 ya está allí.</translation>
    </message>
    <message>
        <source>%1 is saved.</source>
        <translation>Se ha guardado %1.</translation>
    </message>
    <message>
        <source>%1 is saved. It holds your solution, so do not hand it out.</source>
        <translation>Se ha guardado %1. Contiene tu solución: no lo repartas.</translation>
    </message>
    <message>
        <source>Save your work, to go on later</source>
        <translation>Guardar tu trabajo para seguir más tarde</translation>
    </message>
    <message>
        <source>Export with the solution, for another teacher…</source>
        <translation>Exportar con la solución, para otro docente…</translation>
    </message>
    <message>
        <source>Save keeps your work: the recording, with your solution. Discard loses what is not saved of it. The file for the class does not hold your solution.</source>
        <translation>Guardar conserva tu trabajo: la grabación, con tu solución. Si descartas, se pierde lo que no esté guardado. El archivo para la clase no contiene tu solución.</translation>
    </message>
    <message>
        <source>Save keeps your work, so that you can go on recording. Discard loses all that is in no file yet.</source>
        <translation>Guardar conserva tu trabajo para que puedas seguir grabando. Si descartas, se pierde todo lo que aún no esté en un archivo.</translation>
    </message>
    <message>
        <source>Its start, goals, rules or tools have changed. If students have the earlier file, keep it to grade their work, and save this one under another name.</source>
        <translation>Han cambiado su inicio, sus objetivos, sus reglas o sus herramientas. Si la clase tiene el archivo anterior, consérvalo para calificar su trabajo y guarda este con otro nombre.</translation>
    </message>
    <message>
        <source>Export with the solution</source>
        <translation>Exportar con la solución</translation>
    </message>
    <message>
        <source>%1 is saved for the class, without your solution. Ctrl+S saves your work.</source>
        <translation>Se ha guardado %1 para la clase, sin tu solución. Ctrl+S guarda tu trabajo.</translation>
    </message>
    <message>
        <source>Record</source>
        <translation>Grabar</translation>
    </message>
    <message>
        <source>Record: sentence, question, goal, hint</source>
        <translation>Grabar: frase, pregunta, objetivo, pista</translation>
    </message>
    <message>
        <source>Record: end the bold words</source>
        <translation>Grabar: terminar la negrita</translation>
    </message>
    <message>
        <source>Record: the exercise start</source>
        <translation>Grabar: el inicio del ejercicio</translation>
    </message>
    <message>
        <source>Record: move a marker by a step</source>
        <translation>Grabar: mover un marcador un paso</translation>
    </message>
    <message>
        <source>Discard the sentences, goals and hints of this recording?</source>
        <translation>¿Descartar las frases, los objetivos y las pistas de esta grabación?</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Descartar</translation>
    </message>
    <message>
        <source>Earlier submissions will not be graded against this version.</source>
        <translation>Las entregas anteriores no se calificarán con esta versión.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::RecoveryBar</name>
    <message>
        <source>Maqueta ended unexpectedly. This work was kept:</source>
        <translation>Maqueta terminó de forma inesperada. Se conservó este trabajo:</translation>
    </message>
    <message>
        <source>without a file</source>
        <translation>sin archivo</translation>
    </message>
    <message>
        <source>last: %1</source>
        <translation>último: %1</translation>
    </message>
    <message>
        <source>the file was saved later</source>
        <translation>el archivo se guardó después</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Restaurar</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Descartar</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ReplayPane</name>
    <message>
        <source>The run is being prepared…</source>
        <translation>Se está preparando la ejecución…</translation>
    </message>
    <message>
        <source>The cluster in the replay</source>
        <translation>El clúster en la repetición</translation>
    </message>
    <message>
        <source>The moment of the replay</source>
        <translation>El momento de la repetición</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ResultsConnections</name>
    <message>
        <source>OK</source>
        <translation>Aceptar</translation>
    </message>
    <message>
        <source>Another class…</source>
        <translation>Otra clase…</translation>
    </message>
    <message>
        <source>Choose the exercise…</source>
        <translation>Elegir el ejercicio…</translation>
    </message>
    <message>
        <source>Go on</source>
        <translation>Continuar</translation>
    </message>
    <message>
        <source>1 file</source>
        <translation>1 archivo</translation>
    </message>
    <message>
        <source>%1 files</source>
        <translation>%1 archivos</translation>
    </message>
    <message>
        <source>%1 in the folder %2</source>
        <translation>%1 en la carpeta %2</translation>
    </message>
    <message>
        <source>Your own file of the exercise</source>
        <translation>Tu propio archivo del ejercicio</translation>
    </message>
    <message>
        <source>Exercises (*.maqueta-lesson)</source>
        <translation>Ejercicios (*.maqueta-lesson)</translation>
    </message>
    <message>
        <source>Save as CSV</source>
        <translation>Guardar como CSV</translation>
    </message>
    <message>
        <source>Tables (*.csv)</source>
        <translation>Tablas (*.csv)</translation>
    </message>
    <message>
        <source>%1 has all rows, with their names.</source>
        <translation>%1 tiene todas las filas, con sus nombres.</translation>
    </message>
    <message>
        <source>Class results…</source>
        <translation>Resultados de la clase…</translation>
    </message>
    <message>
        <source>Looking for the exercise of these submissions.</source>
        <translation>Se está buscando el ejercicio de estas entregas.</translation>
    </message>
    <message>
        <source>Replaying the submissions: %1 of %2.</source>
        <translation>Cada entrega se ejecuta de nuevo: %1 de %2.</translation>
    </message>
    <message>
        <source>You cancelled after %1 of %2 submissions.</source>
        <translation>Cancelaste tras %1 de %2 entregas.</translation>
    </message>
    <message>
        <source>There is no submission here.</source>
        <translation>Aquí no hay ninguna entrega.</translation>
    </message>
    <message>
        <source>None of these files is a submission that can be read. With the exercise, each gets a row with the reason.</source>
        <translation>Ninguno de estos archivos es una entrega que se pueda leer. Con el ejercicio, cada uno recibe una fila con el motivo.</translation>
    </message>
    <message>
        <source>These submissions are for “%1”. Choose your own file of that exercise: Maqueta grades each submission by replaying it from that file.</source>
        <translation>Estas entregas son de «%1». Elige tu propio archivo de ese ejercicio: Maqueta califica cada entrega repitiéndola a partir de ese archivo.</translation>
    </message>
    <message>
        <source>The folder with the submissions, or with their zip file</source>
        <translation>La carpeta con las entregas, o con su archivo zip</translation>
    </message>
    <message>
        <source>Add submissions</source>
        <translation>Añadir entregas</translation>
    </message>
    <message>
        <source>%1 has only the %2 submissions that are checked so far, with their names.</source>
        <translation>%1 solo tiene las %2 entregas comprobadas hasta ahora, con sus nombres.</translation>
    </message>
    <message>
        <source>Graded by replaying from %1</source>
        <translation>Se califica repitiendo desde %1</translation>
    </message>
    <message>
        <source>Graded by replaying from the built-in exercise</source>
        <translation>Se califica repitiendo desde el ejercicio incluido</translation>
    </message>
    <message>
        <source>In this copy, “You” is %1. The menu Lessons › Class results leads back.</source>
        <translation>En esta copia, “Tú” es %1. El menú Lecciones › Resultados de la clase lleva de vuelta.</translation>
    </message>
    <message>
        <source>%1 has a grade from 0 to 100 for each student who was identified and checked.</source>
        <translation>%1 tiene una nota de 0 a 100 para cada alumno identificado y comprobado.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::RunUntilForm</name>
    <message>
        <source>Run until something is true</source>
        <translation>Ejecutar hasta que algo se cumpla</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ejecutar</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Qué</translation>
    </message>
    <message>
        <source>It stays so for</source>
        <translation>Se mantiene durante</translation>
    </message>
    <message>
        <source>A workload is available</source>
        <translation>Una carga de trabajo está disponible</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>Carga de trabajo</translation>
    </message>
    <message>
        <source>every Deployment</source>
        <translation>todos los Deployments</translation>
    </message>
    <message>
        <source>There are so many pods</source>
        <translation>Hay cierto número de pods</translation>
    </message>
    <message>
        <source>all</source>
        <translation>todos</translation>
    </message>
    <message>
        <source>Node</source>
        <translation>Nodo</translation>
    </message>
    <message>
        <source>ready</source>
        <translation>listos</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>no listos</translation>
    </message>
    <message>
        <source>any</source>
        <translation>cualquiera</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Estado</translation>
    </message>
    <message>
        <source>Pods are spread out</source>
        <translation>Los pods están repartidos</translation>
    </message>
    <message>
        <source>Over</source>
        <translation>Entre</translation>
    </message>
    <message>
        <source>nodes</source>
        <translation>nodos</translation>
    </message>
    <message>
        <source>zones</source>
        <translation>zonas</translation>
    </message>
    <message>
        <source>A node is Ready</source>
        <translation>Un nodo está Ready</translation>
    </message>
    <message>
        <source>There are so many nodes</source>
        <translation>Hay cierto número de nodos</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rol</translation>
    </message>
    <message>
        <source>worker</source>
        <translation>worker</translation>
    </message>
    <message>
        <source>control plane</source>
        <translation>control plane</translation>
    </message>
    <message>
        <source>cordoned</source>
        <translation>con cordon</translation>
    </message>
    <message>
        <source>A part has a leader</source>
        <translation>Una parte tiene líder</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>Parte</translation>
    </message>
    <message>
        <source>So many members of etcd answer</source>
        <translation>Responde cierto número de miembros de etcd</translation>
    </message>
    <message>
        <source>A workload reaches an address</source>
        <translation>Una carga de trabajo llega a una dirección</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Dirección</translation>
    </message>
    <message>
        <source>Wait until</source>
        <translation>Esperar hasta que</translation>
    </message>
    <message>
        <source>it is so</source>
        <translation>sea así</translation>
    </message>
    <message>
        <source>it is not so</source>
        <translation>no sea así</translation>
    </message>
    <message>
        <source>An address answers from outside</source>
        <translation>Una dirección responde desde fuera</translation>
    </message>
    <message>
        <source>More visitors are answered</source>
        <translation>Más visitantes reciben respuesta</translation>
    </message>
    <message>
        <source>Visitors</source>
        <translation>Visitantes</translation>
    </message>
    <message>
        <source>A field has a value</source>
        <translation>Un campo tiene un valor</translation>
    </message>
    <message>
        <source>Object</source>
        <translation>Objeto</translation>
    </message>
    <message>
        <source>Field</source>
        <translation>Campo</translation>
    </message>
    <message>
        <source>An object exists</source>
        <translation>Un objeto existe</translation>
    </message>
    <message>
        <source>A log has a text</source>
        <translation>Un log contiene un texto</translation>
    </message>
    <message>
        <source>A file has a text</source>
        <translation>Un archivo contiene un texto</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Archivo</translation>
    </message>
    <message>
        <source>An account may do something</source>
        <translation>Una cuenta puede hacer algo</translation>
    </message>
    <message>
        <source>Verb</source>
        <translation>Verbo</translation>
    </message>
    <message>
        <source>Resource</source>
        <translation>Recurso</translation>
    </message>
    <message>
        <source>The Deployments survive a loss</source>
        <translation>Los Deployments sobreviven a una pérdida</translation>
    </message>
    <message>
        <source>Loss</source>
        <translation>Pérdida</translation>
    </message>
    <message>
        <source>any one worker</source>
        <translation>un worker cualquiera</translation>
    </message>
    <message>
        <source>any one control plane</source>
        <translation>un control plane cualquiera</translation>
    </message>
    <message>
        <source>any one zone</source>
        <translation>una zona cualquiera</translation>
    </message>
    <message>
        <source>Number</source>
        <translation>Número</translation>
    </message>
    <message>
        <source>How many</source>
        <translation>Cuántos</translation>
    </message>
    <message>
        <source>at least</source>
        <translation>al menos</translation>
    </message>
    <message>
        <source>exactly</source>
        <translation>exactamente</translation>
    </message>
    <message>
        <source>at most</source>
        <translation>como máximo</translation>
    </message>
    <message>
        <source>it is</source>
        <translation>sea</translation>
    </message>
    <message>
        <source>it is at least</source>
        <translation>sea al menos</translation>
    </message>
    <message>
        <source>it is at most</source>
        <translation>sea como máximo</translation>
    </message>
    <message>
        <source>it matches</source>
        <translation>coincida con</translation>
    </message>
    <message>
        <source>it changes</source>
        <translation>cambie</translation>
    </message>
    <message>
        <source>it is set</source>
        <translation>tenga un valor</translation>
    </message>
    <message>
        <source>it is not set</source>
        <translation>no tenga valor</translation>
    </message>
    <message>
        <source>Value</source>
        <translation>Valor</translation>
    </message>
    <message>
        <source>a text or a regular expression</source>
        <translation>un texto o una expresión regular</translation>
    </message>
    <message>
        <source>Text</source>
        <translation>Texto</translation>
    </message>
    <message>
        <source>The cluster has no workload yet.</source>
        <translation>El clúster aún no tiene cargas de trabajo.</translation>
    </message>
    <message>
        <source>Something is missing or wrong</source>
        <translation>Algo falta o está mal</translation>
    </message>
    <message>
        <source>It waits for this: %1.</source>
        <translation>Espera a esto: %1.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::Search</name>
    <message>
        <source>Search…</source>
        <translation>Buscar…</translation>
    </message>
    <message>
        <source>Find an action, a name, or a label such as app=web</source>
        <translation>Busca una acción, un nombre o una etiqueta como app=web</translation>
    </message>
    <message>
        <source>in the palette</source>
        <translation>en la paleta</translation>
    </message>
    <message>
        <source>in the cluster</source>
        <translation>en el clúster</translation>
    </message>
    <message>
        <source>on the diagram</source>
        <translation>en el diagrama</translation>
    </message>
</context>
<context>
    <name>maqueta::app::Selection</name>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>Select all machines</source>
        <translation>Seleccionar todas las máquinas</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>Copied as YAML</source>
        <translation>Copiado como YAML</translation>
    </message>
    <message>
        <source>Copied: %1</source>
        <translation>Copiado: %1</translation>
    </message>
</context>
<context>
    <name>maqueta::app::Session</name>
    <message>
        <source>Online shop</source>
        <translation>Tienda en línea</translation>
    </message>
    <message>
        <source>Snapshot %1 is in %2.</source>
        <translation>El snapshot %1 está en %2.</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>y %n más</numerusform>
            <numerusform>y %n más</numerusform>
        </translation>
    </message>
    <message>
        <source>No cluster is open.</source>
        <translation>No hay ningún clúster abierto.</translation>
    </message>
    <message>
        <source>Nothing is deployed, so there are no manifests to save.</source>
        <translation>No hay nada desplegado, así que no hay manifiestos que guardar.</translation>
    </message>
    <message>
        <source>These are left out, because a picture did not hold their values: %1</source>
        <translation>Estos se omiten, porque una imagen no guardaba sus valores: %1</translation>
    </message>
    <message>
        <source>the run</source>
        <translation>la ejecución</translation>
    </message>
    <message>
        <source>Not in this exercise: its settings stay as they are</source>
        <translation>No en este ejercicio: sus ajustes se quedan como están</translation>
    </message>
    <message>
        <source>Another version of Maqueta saved this work, so the actions of its last branch were done again. Its file stays as it is.</source>
        <translation>Otra versión de Maqueta guardó este trabajo, así que se han repetido las acciones de su última rama. Su archivo se queda como está.</translation>
    </message>
    <message>
        <source>Snapshot %1 does not exist at this moment.</source>
        <translation>El snapshot %1 no existe en este momento.</translation>
    </message>
    <message>
        <source>Pods that this file&apos;s actions name have other names in this run: %1. Another pod of the same workload was used each time.</source>
        <translation>En esta ejecución se llaman de otro modo algunos pods que nombran las acciones de este archivo: %1. Cada vez se tomó otro de la misma carga.</translation>
    </message>
    <message>
        <source>The file is open without its exercise: %1</source>
        <translation>El archivo está abierto sin su ejercicio: %1</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ShellPage</name>
    <message>
        <source>The shell has ended. The next key starts another.</source>
        <translation>El shell ha terminado. La próxima tecla inicia otro.</translation>
    </message>
    <message>
        <source>The shell did not start.</source>
        <translation>El shell no arrancó.</translation>
    </message>
    <message>
        <source>kubectl talks to the cluster in this window.</source>
        <translation>kubectl habla con el clúster de esta ventana.</translation>
    </message>
    <message>
        <source>Tab completes. Alt+1 to Alt+4 change the view.</source>
        <translation>Tab completa. De Alt+1 a Alt+4 cambian la vista.</translation>
    </message>
    <message>
        <source>This shell runs on your real computer.</source>
        <translation>Este shell se ejecuta en tu equipo real.</translation>
    </message>
    <message>
        <source>rm and sudo act on your own files.</source>
        <translation>rm y sudo actúan sobre tus propios archivos.</translation>
    </message>
    <message>
        <source>Use it for Helm or k9s, and the Terminal for courses.</source>
        <translation>Úsalo para Helm o k9s, y el Terminal para los cursos.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::SignsSheet</name>
    <message>
        <source>All symbols</source>
        <translation>Todos los símbolos</translation>
    </message>
    <message>
        <source>Search a symbol</source>
        <translation>Busca un símbolo</translation>
    </message>
    <message>
        <source>No symbol matches.</source>
        <translation>Ningún símbolo coincide.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::SnapshotActs</name>
    <message>
        <source>Snapshots of etcd (*.snapshot);;All files (*)</source>
        <translation>Snapshots de etcd (*.snapshot);;Todos los archivos (*)</translation>
    </message>
    <message>
        <source>Restore a snapshot…</source>
        <translation>Restaurar un snapshot…</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>Tomar un snapshot</translation>
    </message>
    <message>
        <source>Load snapshot from file…</source>
        <translation>Cargar snapshot de un archivo…</translation>
    </message>
    <message>
        <source>Save snapshot as file…</source>
        <translation>Guardar snapshot como archivo…</translation>
    </message>
    <message>
        <source>Snapshot %1 · %2…</source>
        <translation>Snapshot %1 · %2…</translation>
    </message>
    <message>
        <source>Restore snapshot %1…</source>
        <translation>Restaurar el snapshot %1…</translation>
    </message>
    <message>
        <source>Save snapshot %1 as file…</source>
        <translation>Guardar snapshot %1 como archivo…</translation>
    </message>
    <message>
        <source>Restore snapshot</source>
        <translation>Restaurar snapshot</translation>
    </message>
    <message>
        <source>There is no snapshot yet: take one first.</source>
        <translation>Aún no hay ningún snapshot: toma uno primero.</translation>
    </message>
    <message>
        <source>Save snapshot %1</source>
        <translation>Guardar el snapshot %1</translation>
    </message>
    <message>
        <source>Load a snapshot</source>
        <translation>Cargar un snapshot</translation>
    </message>
    <message>
        <source>A snapshot of another cluster</source>
        <translation>Un snapshot de otro clúster</translation>
    </message>
    <message>
        <source>Restore snapshot %1?</source>
        <translation>¿Restaurar el snapshot %1?</translation>
    </message>
    <message>
        <source>Restore</source>
        <translation>Restaurar</translation>
    </message>
    <message>
        <source>Objects that come back</source>
        <translation>Objetos que vuelven</translation>
    </message>
    <message>
        <source>Objects that are lost</source>
        <translation>Objetos que se pierden</translation>
    </message>
    <message>
        <source>Pods without a record: their containers are ended</source>
        <translation>Pods sin registro: sus contenedores se terminan</translation>
    </message>
    <message>
        <source>Leases that are out of date</source>
        <translation>Leases que quedan anticuados</translation>
    </message>
    <message>
        <source>Watches that start again</source>
        <translation>Watches que empiezan de nuevo</translation>
    </message>
    <message>
        <source>Raise the revisions by %1</source>
        <translation>Subir las revisiones en %1</translation>
    </message>
    <message>
        <source>Restart the Scheduler, the Controller Manager and the kubelets</source>
        <translation>Reiniciar el Scheduler, el Controller Manager y los kubelets</translation>
    </message>
    <message>
        <source>A part that is not restarted waits for changes after the last revision number that it saw. The snapshot has lower numbers, so that part misses changes. Raising the revisions makes it read everything again.</source>
        <translation>Una parte que no se reinicia espera cambios posteriores al último número de revisión que vio. El snapshot tiene números más bajos, así que esa parte se pierde cambios. Subir las revisiones la obliga a leerlo todo de nuevo.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
    <message>
        <source>Load anyway</source>
        <translation>Cargarlo de todos modos</translation>
    </message>
</context>
<context>
    <name>maqueta::app::TimeControls</name>
    <message>
        <source>Play or pause</source>
        <translation>Reproducir o pausar</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>Espacio</translation>
    </message>
    <message>
        <source>One step forward</source>
        <translation>Un paso adelante</translation>
    </message>
    <message>
        <source>One step back</source>
        <translation>Un paso atrás</translation>
    </message>
    <message>
        <source>One event forward</source>
        <translation>Un evento adelante</translation>
    </message>
    <message>
        <source>One event back</source>
        <translation>Un evento atrás</translation>
    </message>
    <message>
        <source>To the beginning</source>
        <translation>Al principio</translation>
    </message>
    <message>
        <source>To the newest moment</source>
        <translation>Al momento más nuevo</translation>
    </message>
    <message>
        <source>Slower</source>
        <translation>Más lento</translation>
    </message>
    <message>
        <source>Faster</source>
        <translation>Más rápido</translation>
    </message>
    <message>
        <source>One lane</source>
        <translation>Un carril</translation>
    </message>
    <message>
        <source>Five lanes</source>
        <translation>Cinco carriles</translation>
    </message>
    <message>
        <source>The whole run</source>
        <translation>Todo el recorrido</translation>
    </message>
    <message>
        <source>Undo</source>
        <translation>Deshacer</translation>
    </message>
    <message>
        <source>Redo</source>
        <translation>Rehacer</translation>
    </message>
    <message>
        <source>at %1, starts %2; %3 is kept</source>
        <translation>en %1 empieza %2; %3 se conserva</translation>
    </message>
    <message>
        <source>branch %1</source>
        <translation>rama %1</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>Deshacer: %1</translation>
    </message>
    <message>
        <source>Redo: %1</source>
        <translation>Rehacer: %1</translation>
    </message>
    <message>
        <source>A snapshot goes by its number and time; saved as a file it has a name.</source>
        <translation>Un snapshot se conoce por su número y su hora; guardado como archivo tiene nombre.</translation>
    </message>
    <message>
        <source>This has no name of its own.</source>
        <translation>Esto no tiene nombre propio.</translation>
    </message>
    <message>
        <source>There is one of it: its name stays.</source>
        <translation>Solo hay uno: su nombre se queda.</translation>
    </message>
    <message>
        <source>What is selected changes</source>
        <translation>Cambie lo seleccionado</translation>
    </message>
    <message>
        <source>nothing is noted of it</source>
        <translation>de esto no se anota nada</translation>
    </message>
    <message>
        <source>nothing is selected</source>
        <translation>no hay nada seleccionado</translation>
    </message>
    <message>
        <source>Something is true…</source>
        <translation>Algo se cumpla…</translation>
    </message>
    <message>
        <source>A moment…</source>
        <translation>Un momento…</translation>
    </message>
    <message>
        <source>Run until a moment</source>
        <translation>Ejecutar hasta un momento</translation>
    </message>
    <message>
        <source>Run</source>
        <translation>Ejecutar</translation>
    </message>
    <message>
        <source>Moment</source>
        <translation>Momento</translation>
    </message>
    <message>
        <source>Moment (minutes:seconds)</source>
        <translation>Momento (minutos:segundos)</translation>
    </message>
    <message>
        <source>Write it as 12:30, or 1:02:03.</source>
        <translation>Escríbelo como 12:30 o 1:02:03.</translation>
    </message>
    <message>
        <source>%1 · from %2</source>
        <translation>%1 · desde %2</translation>
    </message>
    <message>
        <source>shown</source>
        <translation>a la vista</translation>
    </message>
    <message>
        <source>Stop comparing</source>
        <translation>Dejar de comparar</translation>
    </message>
    <message>
        <source>Rename the shown one…</source>
        <translation>Cambiar el nombre de la que se ve…</translation>
    </message>
    <message>
        <source>Show it</source>
        <translation>Mostrarla</translation>
    </message>
    <message>
        <source>Compare side by side</source>
        <translation>Comparar lado a lado</translation>
    </message>
    <message>
        <source>Rename…</source>
        <translation>Cambiar el nombre…</translation>
    </message>
    <message>
        <source>Delete…</source>
        <translation>Borrar…</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Borrar</translation>
    </message>
    <message>
        <source>Delete %1?</source>
        <translation>¿Borrar %1?</translation>
    </message>
    <message>
        <source>What was done there goes with it (actions: %1). This cannot be undone.</source>
        <translation>Lo que se hizo ahí se va con ella (acciones: %1). No se puede deshacer.</translation>
    </message>
    <message>
        <source>Name of the branch</source>
        <translation>Nombre de la rama</translation>
    </message>
    <message>
        <source>Rename</source>
        <translation>Cambiar el nombre</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>A name has at least one letter.</source>
        <translation>Un nombre tiene al menos una letra.</translation>
    </message>
    <message>
        <source>The beginning</source>
        <translation>El principio</translation>
    </message>
    <message>
        <source>%1 cannot be renamed in this cluster.</source>
        <translation>%1 no se puede renombrar en este clúster.</translation>
    </message>
    <message>
        <source>Kubernetes cannot rename %1: delete it, and create one with another name.</source>
        <translation>Kubernetes no puede renombrar %1: bórralo y crea otro con otro nombre.</translation>
    </message>
    <message>
        <source>A process is named after its program.</source>
        <translation>Un proceso se llama como su programa.</translation>
    </message>
    <message>
        <source>A fault is named after what it does.</source>
        <translation>Un fallo se llama como lo que hace.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::TrafficActs</name>
    <message>
        <source>Who may talk to whom…</source>
        <translation>Quién puede hablar con quién…</translation>
    </message>
    <message>
        <source>Visitors…</source>
        <translation>Visitantes…</translation>
    </message>
    <message>
        <source>Follow a visitor&apos;s request</source>
        <translation>Seguir la petición de un visitante</translation>
    </message>
    <message>
        <source>Follow one of them</source>
        <translation>Seguir a uno de ellos</translation>
    </message>
    <message>
        <source>Send them away</source>
        <translation>Despedirlos</translation>
    </message>
    <message>
        <source>Follow a request to</source>
        <translation>Seguir una petición a</translation>
    </message>
    <message>
        <source>Visitors of %1</source>
        <translation>Visitantes de %1</translation>
    </message>
    <message>
        <source>Let them come</source>
        <translation>Que vengan</translation>
    </message>
    <message>
        <source> per s</source>
        <translation> por s</translation>
    </message>
    <message>
        <source>Steady</source>
        <translation>Constante</translation>
    </message>
    <message>
        <source>With the hours of a day</source>
        <translation>Según las horas del día</translation>
    </message>
    <message>
        <source>Visits</source>
        <translation>Visitas</translation>
    </message>
    <message>
        <source>Curve</source>
        <translation>Curva</translation>
    </message>
    <message>
        <source>It is %1 in the cluster: %2 per s come now, and %3 per s in the evening.</source>
        <translation>En el clúster son las %1: ahora llegan %2 por s, y al anochecer %3 por s.</translation>
    </message>
    <message>
        <source>Drop the visitors on a Service, or on a pod that one leads to.</source>
        <translation>Suelta los visitantes sobre un Service, o sobre un pod al que lleve uno.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::ViewCommands</name>
    <message>
        <source>Control plane</source>
        <translation>Control plane</translation>
    </message>
    <message>
        <source>Workloads</source>
        <translation>Cargas</translation>
    </message>
    <message>
        <source>Traffic</source>
        <translation>Tráfico</translation>
    </message>
    <message>
        <source>Application</source>
        <translation>Aplicación</translation>
    </message>
    <message>
        <source>System pods</source>
        <translation>Pods del sistema</translation>
    </message>
    <message>
        <source>Zoom in</source>
        <translation>Acercar</translation>
    </message>
    <message>
        <source>Zoom out</source>
        <translation>Alejar</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>Ajustar</translation>
    </message>
    <message>
        <source>Actual size</source>
        <translation>Tamaño real</translation>
    </message>
    <message>
        <source>Tidy up the application</source>
        <translation>Ordenar la aplicación</translation>
    </message>
    <message>
        <source>Next problem</source>
        <translation>Problema siguiente</translation>
    </message>
    <message>
        <source>Previous problem</source>
        <translation>Problema anterior</translation>
    </message>
    <message>
        <source>Workers by zone</source>
        <translation>Workers por zona</translation>
    </message>
    <message>
        <source>Workers in a grid</source>
        <translation>Workers en cuadrícula</translation>
    </message>
    <message>
        <source>Align left edges</source>
        <translation>Alinear a la izquierda</translation>
    </message>
    <message>
        <source>Align right edges</source>
        <translation>Alinear a la derecha</translation>
    </message>
    <message>
        <source>All</source>
        <translation>Todos</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Leyenda</translation>
    </message>
    <message>
        <source>By role</source>
        <translation>Por función</translation>
    </message>
    <message>
        <source>Centre horizontally</source>
        <translation>Centrar en horizontal</translation>
    </message>
    <message>
        <source>Align top edges</source>
        <translation>Alinear arriba</translation>
    </message>
    <message>
        <source>Centre vertically</source>
        <translation>Centrar en vertical</translation>
    </message>
    <message>
        <source>Align bottom edges</source>
        <translation>Alinear abajo</translation>
    </message>
    <message>
        <source>Distribute horizontally</source>
        <translation>Distribuir en horizontal</translation>
    </message>
    <message>
        <source>Distribute vertically</source>
        <translation>Distribuir en vertical</translation>
    </message>
    <message>
        <source>Accounts, roles and other kinds</source>
        <translation>Cuentas, roles y otros tipos</translation>
    </message>
    <message>
        <source>All messages</source>
        <translation>Todos los mensajes</translation>
    </message>
</context>
<context>
    <name>maqueta::app::WhatHappened</name>
    <message>
        <source>What happened</source>
        <translation>Qué ha pasado</translation>
    </message>
</context>
<context>
    <name>maqueta::app::WhatIfConnections</name>
    <message>
        <source>An exercise has no what-ifs.</source>
        <translation>En un ejercicio no se puede preguntar «¿Y si…?».</translation>
    </message>
    <message>
        <source>What if it is lost?</source>
        <translation>¿Y si se pierde?</translation>
    </message>
    <message>
        <source>What if it is drained?</source>
        <translation>¿Y si se vacía?</translation>
    </message>
    <message>
        <source>Manifests (*.yaml *.yml *.json)</source>
        <translation>Manifiestos (*.yaml *.yml *.json)</translation>
    </message>
    <message>
        <source>Ask a question in “What if…” first.</source>
        <translation>Haz primero una pregunta en «¿Y si…?».</translation>
    </message>
    <message>
        <source>Save as YAML…</source>
        <translation>Guardar como YAML…</translation>
    </message>
    <message>
        <source>Save as YAML</source>
        <translation>Guardar como YAML</translation>
    </message>
    <message>
        <source>Manifests (*.yaml *.yml)</source>
        <translation>Manifiestos (*.yaml *.yml)</translation>
    </message>
    <message>
        <source>Saved: %1</source>
        <translation>Guardado: %1</translation>
    </message>
    <message>
        <source>Weak spots</source>
        <translation>Puntos débiles</translation>
    </message>
    <message>
        <source>Save as a report</source>
        <translation>Guardar como informe</translation>
    </message>
    <message>
        <source>Reports (*.pdf)</source>
        <translation>Informes (*.pdf)</translation>
    </message>
    <message>
        <source>What if</source>
        <translation>¿Y si…?</translation>
    </message>
    <message>
        <source>Lose zone, pool or node…</source>
        <translation>Perder zona, grupo o nodo…</translation>
    </message>
    <message>
        <source>Drain nodes…</source>
        <translation>Vaciar nodos…</translation>
    </message>
    <message>
        <source>Upgrade node by node…</source>
        <translation>Actualizar nodo a nodo…</translation>
    </message>
    <message>
        <source>Scale a workload…</source>
        <translation>Escalar una carga…</translation>
    </message>
    <message>
        <source>How many more fit?</source>
        <translation>¿Cuántos más caben?</translation>
    </message>
    <message>
        <source>Watch it happen</source>
        <translation>Ver cómo ocurre</translation>
    </message>
    <message>
        <source>Save as a report…</source>
        <translation>Guardar como informe…</translation>
    </message>
    <message>
        <source>What if: today or afterwards</source>
        <translation>¿Y si…?: hoy o después</translation>
    </message>
    <message>
        <source>Show the panel</source>
        <translation>Mostrar el panel</translation>
    </message>
    <message>
        <source>Switch before and after</source>
        <translation>Alternar antes y después</translation>
    </message>
    <message>
        <source>Fixes</source>
        <translation>Correcciones</translation>
    </message>
</context>
<context>
    <name>maqueta::app::WhoTalksBox</name>
    <message>
        <source>Who may talk to whom</source>
        <translation>Quién puede hablar con quién</translation>
    </message>
    <message>
        <source>outside</source>
        <translation>fuera</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>sí</translation>
    </message>
    <message>
        <source>yes, by a rule</source>
        <translation>sí, por una regla</translation>
    </message>
    <message>
        <source>only %1</source>
        <translation>solo %1</translation>
    </message>
    <message>
        <source>no</source>
        <translation>no</translation>
    </message>
    <message>
        <source>%1 more workloads are not in the table.</source>
        <translation>%1 cargas más no están en la tabla.</translation>
    </message>
    <message>
        <source>Rows are callers, columns are their targets. A cell gives its reason below.</source>
        <translation>Las filas llaman y las columnas reciben. Cada celda da abajo su razón.</translation>
    </message>
    <message>
        <source>%1 may call %2: no policy applies.</source>
        <translation>%1 puede llamar a %2: no se aplica ninguna política.</translation>
    </message>
    <message>
        <source>%1 may call %2: the policy %3 of %4 lets it pass.</source>
        <translation>%1 puede llamar a %2: la política %3 de %4 lo deja pasar.</translation>
    </message>
    <message>
        <source>%1 may call %2 on some ports only: the policy %3 of %4 says so.</source>
        <translation>%1 puede llamar a %2 solo por algunos puertos: lo dice la política %3 de %4.</translation>
    </message>
    <message>
        <source>%1 may not call %2: the policy %3 of %4 drops it silently.</source>
        <translation>%1 no puede llamar a %2: la política %3 de %4 lo descarta sin avisar.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::WorkloadActs</name>
    <message>
        <source>Undo the rollout</source>
        <translation>Deshacer el rollout</translation>
    </message>
    <message>
        <source>Break</source>
        <translation>Romper</translation>
    </message>
    <message>
        <source>Delete the %1</source>
        <translation>Borrar el %1</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Borrar</translation>
    </message>
    <message>
        <source>Delete the pod</source>
        <translation>Borrar el pod</translation>
    </message>
    <message>
        <source>Delete without grace period</source>
        <translation>Borrar sin periodo de gracia</translation>
    </message>
    <message>
        <source>Scale…</source>
        <translation>Escalar…</translation>
    </message>
    <message>
        <source>Set image…</source>
        <translation>Cambiar la imagen…</translation>
    </message>
    <message>
        <source>It exists: %1</source>
        <translation>Sí existe: %1</translation>
    </message>
    <message>
        <source>Stops answering</source>
        <translation>Deja de responder</translation>
    </message>
    <message>
        <source>Answers slowly</source>
        <translation>Responde despacio</translation>
    </message>
    <message>
        <source>Answers again</source>
        <translation>Vuelve a responder</translation>
    </message>
    <message>
        <source>Program crashes</source>
        <translation>El programa se cae</translation>
    </message>
    <message>
        <source>Out of memory</source>
        <translation>Sin memoria</translation>
    </message>
    <message>
        <source>Set the load…</source>
        <translation>Fijar la carga…</translation>
    </message>
    <message>
        <source>Set a missing image</source>
        <translation>Poner una imagen inexistente</translation>
    </message>
    <message>
        <source>Whose rollout? Select a pod of the Deployment first.</source>
        <translation>¿De quién es el rollout? Elige antes un pod del Deployment.</translation>
    </message>
    <message>
        <source>Scale %1</source>
        <translation>Escalar %1</translation>
    </message>
    <message>
        <source>Scale</source>
        <translation>Escala</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>Réplicas</translation>
    </message>
    <message>
        <source>Another image for %1</source>
        <translation>Otra imagen para %1</translation>
    </message>
    <message>
        <source>Set image</source>
        <translation>Cambiar la imagen</translation>
    </message>
    <message>
        <source>Image</source>
        <translation>Imagen</translation>
    </message>
    <message>
        <source>Which image?</source>
        <translation>¿Qué imagen?</translation>
    </message>
    <message>
        <source>Load of %1</source>
        <translation>Carga de %1</translation>
    </message>
    <message>
        <source>Set load</source>
        <translation>Fijar la carga</translation>
    </message>
    <message>
        <source>CPU used by all together</source>
        <translation>CPU usada entre todos</translation>
    </message>
    <message>
        <source>CPU used</source>
        <translation>CPU usada</translation>
    </message>
    <message>
        <source>Memory used by each</source>
        <translation>Memoria usada por cada uno</translation>
    </message>
    <message>
        <source>Memory used</source>
        <translation>Memoria usada</translation>
    </message>
    <message>
        <source>Delete its %1</source>
        <translation>Borrar su %1</translation>
    </message>
    <message>
        <source>Resize…</source>
        <translation>Redimensionar…</translation>
    </message>
    <message>
        <source>Resize %1</source>
        <translation>Redimensionar %1</translation>
    </message>
    <message>
        <source>Resize</source>
        <translation>Redimensionar</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Contenedor</translation>
    </message>
    <message>
        <source>CPU request</source>
        <translation>Request de CPU</translation>
    </message>
    <message>
        <source>CPU limit</source>
        <translation>Límite de CPU</translation>
    </message>
    <message>
        <source>Memory request</source>
        <translation>Request de memoria</translation>
    </message>
    <message>
        <source>Memory limit</source>
        <translation>Límite de memoria</translation>
    </message>
    <message>
        <source>Write an amount such as 250m or 2 for CPU, and 256Mi for memory.</source>
        <translation>Escribe una cantidad como 250m o 2 para la CPU, y 256Mi para la memoria.</translation>
    </message>
    <message>
        <source>Resize (from Kubernetes 1.33 on)</source>
        <translation>Redimensionar (desde Kubernetes 1.33)</translation>
    </message>
    <message>
        <source>This pod is Guaranteed, so each request has to stay equal to its limit.</source>
        <translation>Este pod es Guaranteed, así que cada request debe seguir igual a su límite.</translation>
    </message>
    <message>
        <source>A request or a limit cannot be removed in place.</source>
        <translation>Un request o un límite no se puede quitar en el sitio.</translation>
    </message>
</context>
<context>
    <name>maqueta::app::WriteDialog</name>
    <message>
        <source>Save to the opened files</source>
        <translation>Guardar en los archivos abiertos</translation>
    </message>
    <message>
        <source>There is nothing to write into the opened files.</source>
        <translation>No hay nada que escribir en los archivos abiertos.</translation>
    </message>
    <message>
        <source>Only the ticked changes are written. Space sets or clears a tick.</source>
        <translation>Solo se escriben los cambios marcados. Espacio pone o quita una marca.</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Cambios</translation>
    </message>
    <message>
        <source>Only a simulation file keeps the run, notes and positions.</source>
        <translation>Solo un archivo de simulación guarda la ejecución, las notas y las posiciones.</translation>
    </message>
    <message>
        <source>Save a &amp;simulation…</source>
        <translation>Guardar una &amp;simulación…</translation>
    </message>
    <message>
        <source>%1: edited, with its values</source>
        <translation>%1: editado, con sus valores</translation>
    </message>
    <message>
        <source>%1: edited</source>
        <translation>%1: editado</translation>
    </message>
    <message>
        <source>%1: changed by a command, a restore or going back</source>
        <translation>%1: cambiado por un comando, una restauración o al volver atrás</translation>
    </message>
    <message>
        <source>%1: new, with its values</source>
        <translation>%1: nuevo, con sus valores</translation>
    </message>
    <message>
        <source>%1: new</source>
        <translation>%1: nuevo</translation>
    </message>
    <message>
        <source>%1: deleted</source>
        <translation>%1: eliminado</translation>
    </message>
    <message>
        <source>&amp;Write %1 of %2</source>
        <translation>&amp;Escribir %1 de %2</translation>
    </message>
    <message>
        <source>This replaces what was changed outside this window.</source>
        <translation>Esto reemplaza lo que se cambió fuera de esta ventana.</translation>
    </message>
    <message>
        <source>A ticked change needs what is not ticked: %1</source>
        <translation>Un cambio marcado necesita algo que no está marcado: %1</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ActionRow</name>
    <message>
        <source>Edit</source>
        <translation>Editar</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>Más…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::AnswerSheet</name>
    <message>
        <source>The run ended before the cluster came to rest.</source>
        <translation>La ejecución terminó antes de que el clúster quedara en reposo.</translation>
    </message>
    <message>
        <source>%1 more</source>
        <translation>%1 más</translation>
    </message>
    <message>
        <source>A click tells why.</source>
        <translation>Un clic explica por qué.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Its YAML…</source>
        <translation>Su YAML…</translation>
    </message>
    <message>
        <source>What goes down, and for how long</source>
        <translation>Qué se cae, y cuánto tiempo</translation>
    </message>
    <message>
        <source>0 to %1</source>
        <translation>de 0 a %1</translation>
    </message>
    <message>
        <source>The control plane stops, so no lost pod is replaced.</source>
        <translation>El control plane se detiene, así que no se reemplaza ningún pod perdido.</translation>
    </message>
    <message>
        <source>No workload loses its last ready pod.</source>
        <translation>Ninguna carga pierde su último pod listo.</translation>
    </message>
    <message>
        <source>It loses some requests until the nodes are NotReady.</source>
        <translation>Pierde algunas peticiones hasta que los nodos pasan a NotReady.</translation>
    </message>
    <message>
        <source>They lose some requests until the nodes are NotReady.</source>
        <translation>Pierden algunas peticiones hasta que los nodos pasan a NotReady.</translation>
    </message>
    <message>
        <source>Some requests go on being sent to lost pods.</source>
        <translation>Algunas peticiones se siguen enviando a pods perdidos.</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 y %2 más</translation>
    </message>
    <message>
        <source>1 Service</source>
        <translation>1 Service</translation>
    </message>
    <message>
        <source>%1 Services</source>
        <translation>%1 Services</translation>
    </message>
    <message>
        <source>What blocks the drain</source>
        <translation>Qué bloquea el drain</translation>
    </message>
    <message>
        <source>1 pod</source>
        <translation>1 pod</translation>
    </message>
    <message>
        <source>%1 pods</source>
        <translation>%1 pods</translation>
    </message>
    <message>
        <source>What becomes of the one pod</source>
        <translation>Qué pasa con el único pod</translation>
    </message>
    <message>
        <source>What becomes of the %1 pods</source>
        <translation>Qué pasa con los %1 pods</translation>
    </message>
    <message>
        <source>What finds no room</source>
        <translation>Qué no encuentra sitio</translation>
    </message>
    <message>
        <source>Try with 1 more node</source>
        <translation>Probar con 1 nodo más</translation>
    </message>
    <message>
        <source>Try with %1 more nodes</source>
        <translation>Probar con %1 nodos más</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>¿Por qué?</translation>
    </message>
    <message>
        <source>Without the fix, at worst: %1.</source>
        <translation>Sin la corrección, en el peor caso: %1.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::BoardControls</name>
    <message>
        <source>Group by</source>
        <translation>Agrupar</translation>
    </message>
    <message>
        <source>namespace</source>
        <translation>namespace</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>Show the namespace</source>
        <translation>Mostrar el namespace</translation>
    </message>
    <message>
        <source>all</source>
        <translation>todo</translation>
    </message>
    <message>
        <source>Tidy up</source>
        <translation>Ordenar</translation>
    </message>
    <message>
        <source>Lay everything out again (Ctrl+L)</source>
        <translation>Volver a colocarlo todo (Ctrl+L)</translation>
    </message>
</context>
<context>
    <name>maqueta::views::CanvasView</name>
    <message>
        <source>The cluster</source>
        <translation>El clúster</translation>
    </message>
</context>
<context>
    <name>maqueta::views::CaptionStrip</name>
    <message>
        <source>Previous problem</source>
        <translation>Problema anterior</translation>
    </message>
    <message>
        <source>Next problem</source>
        <translation>Problema siguiente</translation>
    </message>
    <message>
        <source>problem %1 of %2</source>
        <translation>problema %1 de %2</translation>
    </message>
    <message>
        <source>step %1 of %2</source>
        <translation>paso %1 de %2</translation>
    </message>
</context>
<context>
    <name>maqueta::views::CauseChain</name>
    <message>
        <source>and also:</source>
        <translation>y además:</translation>
    </message>
    <message>
        <source>Go to this moment</source>
        <translation>Ir a este momento</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ChapterList</name>
    <message>
        <source>%1 of %2 finished</source>
        <translation>hecho: %1 de %2</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ChartsPage</name>
    <message>
        <source>Pods, as the API has them</source>
        <translation>Pods, según la API</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Ready</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>en espera</translation>
    </message>
    <message>
        <source>starting</source>
        <translation>arrancando</translation>
    </message>
    <message>
        <source>not ready</source>
        <translation>no listos</translation>
    </message>
    <message>
        <source>The API, messages a second</source>
        <translation>La API, mensajes por segundo</translation>
    </message>
    <message>
        <source>requests</source>
        <translation>peticiones</translation>
    </message>
    <message>
        <source>watch events</source>
        <translation>eventos de watch</translation>
    </message>
    <message>
        <source>replication</source>
        <translation>replicación</translation>
    </message>
    <message>
        <source>votes</source>
        <translation>votos</translation>
    </message>
    <message>
        <source>etcd&apos;s members, messages a second</source>
        <translation>Miembros de etcd, mensajes por segundo</translation>
    </message>
    <message>
        <source>Commit of a write in etcd, ms</source>
        <translation>Commit de una escritura en etcd, ms</translation>
    </message>
    <message>
        <source>commit latency</source>
        <translation>latencia de commit</translation>
    </message>
    <message>
        <source>Visits a second</source>
        <translation>Visitas por segundo</translation>
    </message>
    <message>
        <source>visits</source>
        <translation>visitas</translation>
    </message>
    <message>
        <source>without an answer</source>
        <translation>sin respuesta</translation>
    </message>
    <message>
        <source>Answers to visitors, ms</source>
        <translation>Respuestas a los visitantes, ms</translation>
    </message>
    <message>
        <source>half of them take</source>
        <translation>la mitad tarda</translation>
    </message>
    <message>
        <source>99 of 100 take</source>
        <translation>99 de 100 tardan</translation>
    </message>
    <message>
        <source>requested</source>
        <translation>solicitado</translation>
    </message>
    <message>
        <source>used</source>
        <translation>en uso</translation>
    </message>
    <message>
        <source>CPU, thousandths of a core</source>
        <translation>CPU, milésimas de núcleo</translation>
    </message>
    <message>
        <source>CPU, cores</source>
        <translation>CPU, núcleos</translation>
    </message>
    <message>
        <source>Memory, MiB</source>
        <translation>Memoria, MiB</translation>
    </message>
    <message>
        <source>Memory, GiB</source>
        <translation>Memoria, GiB</translation>
    </message>
    <message>
        <source>Replicas of the autoscaler %1</source>
        <translation>Réplicas del autoescalador %1</translation>
    </message>
    <message>
        <source>current</source>
        <translation>actuales</translation>
    </message>
    <message>
        <source>wanted</source>
        <translation>deseadas</translation>
    </message>
    <message>
        <source>min.</source>
        <translation>mín.</translation>
    </message>
    <message>
        <source>max.</source>
        <translation>máx.</translation>
    </message>
    <message>
        <source>What the autoscaler measures, %</source>
        <translation>Lo que mide el autoescalador, %</translation>
    </message>
    <message>
        <source>Pods and messages</source>
        <translation>Pods y mensajes</translation>
    </message>
    <message>
        <source>CPU and memory</source>
        <translation>CPU y memoria</translation>
    </message>
    <message>
        <source>The whole cluster. Select a part to see its own.</source>
        <translation>Todo el clúster. Selecciona una parte para ver lo suyo.</translation>
    </message>
    <message>
        <source>%1. Pods are too many for a chart each.</source>
        <translation>%1. Hay demasiados pods para una gráfica de cada uno.</translation>
    </message>
    <message>
        <source>target</source>
        <translation>objetivo</translation>
    </message>
    <message>
        <source>This build of Maqueta has no charts, so it shows their numbers.</source>
        <translation>Esta versión de Maqueta no tiene gráficas, así que muestra sus cifras.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ChipList</name>
    <message>
        <source>Click to highlight everything with %1.</source>
        <translation>Haz clic para resaltar todo lo que tiene %1.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::CourseBrowser</name>
    <message>
        <source>1 lesson</source>
        <translation>1 lección</translation>
    </message>
    <message>
        <source>%1 lessons</source>
        <translation>%1 lecciones</translation>
    </message>
    <message>
        <source>1 exercise</source>
        <translation>1 ejercicio</translation>
    </message>
    <message>
        <source>%1 exercises</source>
        <translation>%1 ejercicios</translation>
    </message>
    <message>
        <source>%1 of %2 finished</source>
        <translation>hecho: %1 de %2</translation>
    </message>
    <message>
        <source>Course</source>
        <translation>Curso</translation>
    </message>
    <message>
        <source>Chapters</source>
        <translation>Capítulos</translation>
    </message>
    <message>
        <source>Lessons and exercises</source>
        <translation>Lecciones y ejercicios</translation>
    </message>
    <message>
        <source>Open a lesson…</source>
        <translation>Abrir una lección…</translation>
    </message>
    <message>
        <source>Open a course folder…</source>
        <translation>Abrir la carpeta de un curso…</translation>
    </message>
    <message>
        <source>Back to the cluster</source>
        <translation>Volver al clúster</translation>
    </message>
    <message>
        <source>Reset what was finished…</source>
        <translation>Borrar el progreso…</translation>
    </message>
    <message>
        <source>Take this folder off the list</source>
        <translation>Quitar esta carpeta de la lista</translation>
    </message>
    <message>
        <source>↑ ↓ chooses · Enter starts · Esc goes back</source>
        <translation>↑ ↓ elige · Intro empieza · Esc vuelve</translation>
    </message>
    <message>
        <source>Reading the lessons…</source>
        <translation>Leyendo las lecciones…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::Dock</name>
    <message>
        <source>Move below</source>
        <translation>Mover abajo</translation>
    </message>
    <message>
        <source>Move to the side</source>
        <translation>Mover al lado</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>Panels</source>
        <translation>Paneles</translation>
    </message>
    <message>
        <source>Size of the panel</source>
        <translation>Tamaño del panel</translation>
    </message>
    <message>
        <source>The arrow keys change it.</source>
        <translation>Las teclas de flecha lo cambian.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::DraftGoalRow</name>
    <message>
        <source>Remove goal %1</source>
        <translation>Quitar el objetivo %1</translation>
    </message>
    <message>
        <source>Remove this rule</source>
        <translation>Quitar esta regla</translation>
    </message>
</context>
<context>
    <name>maqueta::views::EditorPanel</name>
    <message>
        <source>Edit</source>
        <translation>Editar</translation>
    </message>
    <message>
        <source>%1 in %2</source>
        <translation>%1 en %2</translation>
    </message>
    <message>
        <source>Select an object to edit it, or drag a new one from the palette.</source>
        <translation>Selecciona un objeto para editarlo, o arrastra uno nuevo desde la paleta.</translation>
    </message>
    <message>
        <source>The API has no such object, so there is nothing to edit.</source>
        <translation>La API no tiene ese objeto, así que no hay nada que editar.</translation>
    </message>
    <message>
        <source>Pages of the form</source>
        <translation>Páginas del formulario</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventos</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>¿Por qué?</translation>
    </message>
</context>
<context>
    <name>maqueta::views::EntryDetails</name>
    <message>
        <source>Exercise %1 of %2</source>
        <translation>Ejercicio %1 de %2</translation>
    </message>
    <message>
        <source>Lesson %1 of %2</source>
        <translation>Lección %1 de %2</translation>
    </message>
    <message>
        <source>about a minute</source>
        <translation>alrededor de un minuto</translation>
    </message>
    <message>
        <source>about %1 minutes</source>
        <translation>unos %1 minutos</translation>
    </message>
    <message>
        <source>solved</source>
        <translation>resuelto</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>terminada</translation>
    </message>
    <message>
        <source>You watch a running cluster, one sentence at a time. You can pause, go back and step in.</source>
        <translation>Observas un clúster en marcha, frase a frase. Puedes pausar, retroceder e intervenir.</translation>
    </message>
    <message>
        <source>You work on a running cluster, and it checks one goal.</source>
        <translation>Trabajas en un clúster en marcha, que comprueba un objetivo.</translation>
    </message>
    <message>
        <source>You work on a running cluster, and it checks %1 goals.</source>
        <translation>Trabajas en un clúster en marcha, que comprueba %1 objetivos.</translation>
    </message>
    <message>
        <source>It stops for one question.</source>
        <translation>Se detiene para hacerte una pregunta.</translation>
    </message>
    <message>
        <source>It stops for %1 questions.</source>
        <translation>Se detiene para hacerte %1 preguntas.</translation>
    </message>
    <message>
        <source>You can ask for a hint.</source>
        <translation>Puedes pedir una pista.</translation>
    </message>
    <message>
        <source>You can ask for %1 hints.</source>
        <translation>Puedes pedir %1 pistas.</translation>
    </message>
    <message>
        <source>Why it does not open</source>
        <translation>Por qué no se abre</translation>
    </message>
    <message>
        <source>Your task</source>
        <translation>Tu tarea</translation>
    </message>
    <message>
        <source>How it begins</source>
        <translation>Cómo empieza</translation>
    </message>
    <message>
        <source>What you do</source>
        <translation>Qué haces</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>Empezar de nuevo</translation>
    </message>
    <message>
        <source>Start the exercise</source>
        <translation>Empezar el ejercicio</translation>
    </message>
    <message>
        <source>Start the lesson</source>
        <translation>Empezar la lección</translation>
    </message>
    <message>
        <source>Open and change</source>
        <translation>Abrir y modificar</translation>
    </message>
    <message>
        <source>Export as a web page…</source>
        <translation>Exportar como página web…</translation>
    </message>
    <message>
        <source>Mark as not finished</source>
        <translation>Marcar como pendiente</translation>
    </message>
    <message>
        <source>Mark as finished</source>
        <translation>Dar por terminado</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lección</translation>
    </message>
    <message>
        <source>Open and change (for teachers)</source>
        <translation>Abrir y cambiar (para docentes)</translation>
    </message>
    <message>
        <source>This shows the fault, the hints and the solution.</source>
        <translation>Esto muestra el fallo, las pistas y la solución.</translation>
    </message>
    <message>
        <source>Teacher&apos;s sheet…</source>
        <translation>Hoja del profesor…</translation>
    </message>
    <message>
        <source>Sheet for the class…</source>
        <translation>Hoja para la clase…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::EventList</name>
    <message>
        <source>Filter: all parts</source>
        <translation>Filtro: todas las partes</translation>
    </message>
    <message>
        <source>What led here</source>
        <translation>Qué llevó hasta aquí</translation>
    </message>
</context>
<context>
    <name>maqueta::views::EventModel</name>
    <message>
        <source>Time</source>
        <translation>Hora</translation>
    </message>
    <message>
        <source>Part</source>
        <translation>Parte</translation>
    </message>
    <message>
        <source>Where</source>
        <translation>Dónde</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Qué</translation>
    </message>
    <message>
        <source>%1 (%2 times)</source>
        <translation>%1 (%2 veces)</translation>
    </message>
</context>
<context>
    <name>maqueta::views::EventsPage</name>
    <message>
        <source>Nothing has happened to it yet.</source>
        <translation>Aún no le ha pasado nada.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ExercisePanel</name>
    <message>
        <source>Exercise</source>
        <translation>Ejercicio</translation>
    </message>
    <message>
        <source>Exercise %1 of %2</source>
        <translation>Ejercicio %1 de %2</translation>
    </message>
    <message>
        <source>%1 · about %2 minutes</source>
        <translation>%1 · unos %2 minutos</translation>
    </message>
    <message>
        <source>Start again</source>
        <translation>Empezar de nuevo</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>Objetivos</translation>
    </message>
    <message>
        <source>%1 of %2 met</source>
        <translation>%1 de %2 cumplidos</translation>
    </message>
    <message>
        <source>Goal %1, met: %2</source>
        <translation>Objetivo %1, cumplido: %2</translation>
    </message>
    <message>
        <source>Goal %1, open: %2</source>
        <translation>Objetivo %1, pendiente: %2</translation>
    </message>
    <message>
        <source>Show the copy that failed</source>
        <translation>Mostrar la copia que falló</translation>
    </message>
    <message>
        <source>%1 goals are met</source>
        <translation>%1 objetivos cumplidos</translation>
    </message>
    <message>
        <source>All the time</source>
        <translation>En todo momento</translation>
    </message>
    <message>
        <source>Go back to before it</source>
        <translation>Volver a antes de eso</translation>
    </message>
    <message>
        <source>Hints: %1</source>
        <translation>Pistas: %1</translation>
    </message>
    <message>
        <source>Hint %1 of %2</source>
        <translation>Pista %1 de %2</translation>
    </message>
    <message>
        <source>for goal %1</source>
        <translation>para el objetivo %1</translation>
    </message>
    <message>
        <source>First hint</source>
        <translation>Primera pista</translation>
    </message>
    <message>
        <source>Next hint</source>
        <translation>Otra pista</translation>
    </message>
    <message>
        <source>The key H opens it, too.</source>
        <translation>La tecla H también la abre.</translation>
    </message>
    <message>
        <source>Your teacher sees how many you open.</source>
        <translation>Tu docente ve cuántas abres.</translation>
    </message>
    <message>
        <source>objects</source>
        <translation>objetos</translation>
    </message>
    <message>
        <source>the terminal</source>
        <translation>el terminal</translation>
    </message>
    <message>
        <source>machines</source>
        <translation>máquinas</translation>
    </message>
    <message>
        <source>faults and load</source>
        <translation>fallos y carga</translation>
    </message>
    <message>
        <source>You may work with: %1.</source>
        <translation>Puedes trabajar con: %1.</translation>
    </message>
    <message>
        <source>Not in this exercise: %1.</source>
        <translation>No en este ejercicio: %1.</translation>
    </message>
    <message>
        <source>Solved</source>
        <translation>Resuelto</translation>
    </message>
    <message>
        <source>Not solved</source>
        <translation>Sin resolver</translation>
    </message>
    <message>
        <source>All goals are met.</source>
        <translation>Se cumplen todos los objetivos.</translation>
    </message>
    <message>
        <source>The goals are met, but a rule was broken.</source>
        <translation>Se cumplen los objetivos, pero se ha roto una regla.</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Siguiente: %1</translation>
    </message>
    <message>
        <source>%1 of %2 met, not solved</source>
        <translation>%1 de %2 cumplidos, sin resolver</translation>
    </message>
    <message>
        <source>A new try begins at the exercise start. This one stays as a branch.</source>
        <translation>Un intento nuevo empieza al inicio del ejercicio. Este se conserva como rama.</translation>
    </message>
    <message>
        <source>Submit unsolved…</source>
        <translation>Entregar sin resolver…</translation>
    </message>
    <message>
        <source>Submit with %1 of %2…</source>
        <translation>Entregar con %1 de %2…</translation>
    </message>
    <message>
        <source>Submitted with %1 of %2 and a broken rule at %3.</source>
        <translation>Entregado con %1 de %2 y una regla rota en %3.</translation>
    </message>
    <message>
        <source>Submitted with %1 of %2 at %3.</source>
        <translation>Entregado con %1 de %2 en %3.</translation>
    </message>
    <message>
        <source>That is not what you see now. Submit again if this should count.</source>
        <translation>No es lo que ves ahora. Entrega de nuevo si quieres que cuente esto.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::FactPage</name>
    <message>
        <source>Missing</source>
        <translation>Falta</translation>
    </message>
    <message>
        <source>Inside, in the order in which they start</source>
        <translation>Por dentro, en el orden en que arrancan</translation>
    </message>
    <message>
        <source>The machine</source>
        <translation>La máquina</translation>
    </message>
    <message>
        <source>Not simulated</source>
        <translation>No se simula</translation>
    </message>
    <message>
        <source>There are none.</source>
        <translation>No hay ninguno.</translation>
    </message>
    <message>
        <source>and %1 more</source>
        <translation>y %1 más</translation>
    </message>
</context>
<context>
    <name>maqueta::views::FileEditor</name>
    <message>
        <source>%1 is written.</source>
        <translation>Se ha escrito %1.</translation>
    </message>
    <message>
        <source>This editor knows only :w, :w NAME, :wq, :x, :q and :q!</source>
        <translation>Este editor solo conoce :w, :w NOMBRE, :wq, :x, :q y :q!</translation>
    </message>
    <message>
        <source>The text has changed. :wq saves it, and :q! discards it.</source>
        <translation>El texto ha cambiado. :wq lo guarda y :q! lo descarta.</translation>
    </message>
    <message>
        <source>Just type. Ctrl+S saves and closes, and so does Escape with :wq and Enter.</source>
        <translation>Escribe sin más. Ctrl+S guarda y cierra, igual que Escape con :wq e Intro.</translation>
    </message>
    <message>
        <source>Its command has ended, but your text is kept. Ctrl+S writes it at the shown moment.</source>
        <translation>Su comando ha terminado, pero tu texto se conserva. Ctrl+S lo escribe en el momento mostrado.</translation>
    </message>
    <message>
        <source>Save and close</source>
        <translation>Guardar y cerrar</translation>
    </message>
    <message>
        <source>Close without saving</source>
        <translation>Cerrar sin guardar</translation>
    </message>
    <message>
        <source>Text of the file</source>
        <translation>Texto del archivo</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Guardar</translation>
    </message>
    <message>
        <source>kubectl edit has ended, but your text is kept. Once it is saved, this applies it: %1</source>
        <translation>kubectl edit ha terminado, pero tu texto se conserva. Una vez guardado, esto lo aplica: %1</translation>
    </message>
</context>
<context>
    <name>maqueta::views::FilesPage</name>
    <message>
        <source>Name</source>
        <translation>Nombre</translation>
    </message>
    <message>
        <source>Origin</source>
        <translation>Origen</translation>
    </message>
    <message>
        <source>Lasts</source>
        <translation>Dura</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Tamaño</translation>
    </message>
    <message>
        <source>Owner</source>
        <translation>Propietario</translation>
    </message>
    <message>
        <source>Mode</source>
        <translation>Permisos</translation>
    </message>
    <message>
        <source>Files</source>
        <translation>Archivos</translation>
    </message>
    <message>
        <source>Container</source>
        <translation>Contenedor</translation>
    </message>
    <message>
        <source>Text of the file</source>
        <translation>Texto del archivo</translation>
    </message>
    <message>
        <source>Choose a file to read it.</source>
        <translation>Elige un archivo para leerlo.</translation>
    </message>
    <message>
        <source>Show the value</source>
        <translation>Mostrar el valor</translation>
    </message>
    <message>
        <source>Hide the value</source>
        <translation>Ocultar el valor</translation>
    </message>
    <message>
        <source>written here</source>
        <translation>escrito aquí</translation>
    </message>
    <message>
        <source>removed here</source>
        <translation>borrado aquí</translation>
    </message>
    <message>
        <source>has changes</source>
        <translation>tiene cambios</translation>
    </message>
    <message>
        <source>Save</source>
        <translation>Guardar</translation>
    </message>
</context>
<context>
    <name>maqueta::views::FirstStepsCard</name>
    <message>
        <source>Add a worker</source>
        <translation>Añadir un worker</translation>
    </message>
    <message>
        <source>Deploy an app</source>
        <translation>Desplegar una app</translation>
    </message>
    <message>
        <source>Switch off the leader</source>
        <translation>Apagar al líder</translation>
    </message>
    <message>
        <source>Click the switch of the machine with etcd&apos;s leader, or click here.</source>
        <translation>Haz clic en el interruptor de la máquina con el líder de etcd, o aquí.</translation>
    </message>
    <message>
        <source>Snapshot and restore</source>
        <translation>Snapshot y restaurar</translation>
    </message>
    <message>
        <source>Take a snapshot, change something, and then restore it.</source>
        <translation>Toma un snapshot, cambia algo y luego restáuralo.</translation>
    </message>
    <message>
        <source>Export the picture</source>
        <translation>Exportar la imagen</translation>
    </message>
    <message>
        <source>Click Export at the top, or click here.</source>
        <translation>Haz clic en Exportar, arriba, o aquí.</translation>
    </message>
    <message>
        <source>First steps</source>
        <translation>Primeros pasos</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>Close. Help › First steps brings it back.</source>
        <translation>Cerrar. Ayuda › Primeros pasos lo trae de vuelta.</translation>
    </message>
    <message>
        <source>Or watch a lesson</source>
        <translation>O mira una lección</translation>
    </message>
    <message>
        <source>done</source>
        <translation>hecho</translation>
    </message>
    <message>
        <source>Click the dashed box beside the workers, or click here.</source>
        <translation>Haz clic en la caja discontinua junto a los workers, o aquí.</translation>
    </message>
    <message>
        <source>Drag Deployment from the palette onto the diagram, or click here.</source>
        <translation>Arrastra Deployment de la paleta al diagrama, o haz clic aquí.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::FleetTool</name>
    <message>
        <source>Group by</source>
        <translation>Agrupar</translation>
    </message>
    <message>
        <source>Choose the labels that sort the nodes into columns and rows</source>
        <translation>Elige las etiquetas que ordenan los nodos en columnas y filas</translation>
    </message>
    <message>
        <source>Columns</source>
        <translation>Columnas</translation>
    </message>
    <message>
        <source>zone</source>
        <translation>zona</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>Filas</translation>
    </message>
    <message>
        <source>pool</source>
        <translation>grupo de nodos</translation>
    </message>
    <message>
        <source>A click switches %1 on.</source>
        <translation>Un clic enciende %1.</translation>
    </message>
    <message>
        <source>A click cuts the power of %1.</source>
        <translation>Un clic corta la corriente de %1.</translation>
    </message>
    <message>
        <source>A double click shows its nodes.</source>
        <translation>Un doble clic muestra sus nodos.</translation>
    </message>
    <message>
        <source>Switch %1 on</source>
        <translation>Encender %1</translation>
    </message>
    <message>
        <source>Cut the power of %1</source>
        <translation>Cortar la corriente de %1</translation>
    </message>
    <message>
        <source>A click shows what happens without %1.</source>
        <translation>Un clic muestra qué pasa sin %1.</translation>
    </message>
    <message>
        <source>What if %1 is lost?</source>
        <translation>¿Y si se pierde %1?</translation>
    </message>
</context>
<context>
    <name>maqueta::views::GoalPopover</name>
    <message>
        <source>Only what was true from the start can hold all the time.</source>
        <translation>Solo lo que se cumplía desde el principio puede cumplirse en todo momento.</translation>
    </message>
    <message>
        <source>At the end</source>
        <translation>Al final</translation>
    </message>
    <message>
        <source>All the time</source>
        <translation>En todo momento</translation>
    </message>
    <message>
        <source>Seconds</source>
        <translation>Segundos</translation>
    </message>
    <message>
        <source>For %1 s</source>
        <translation>Durante %1 s</translation>
    </message>
    <message>
        <source>At the end, %1…</source>
        <translation>Al final, %1…</translation>
    </message>
    <message>
        <source>All the time, %1…</source>
        <translation>En todo momento, %1…</translation>
    </message>
    <message>
        <source>For %1 s, %2…</source>
        <translation>Durante %1 s, %2…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::HandInDialog</name>
    <message>
        <source>Your &amp;name</source>
        <translation>Tu &amp;nombre</translation>
    </message>
    <message>
        <source>Save the file…</source>
        <translation>Guardar el archivo…</translation>
    </message>
    <message>
        <source>Goals that are met: %1 of %2.</source>
        <translation>Objetivos cumplidos: %1 de %2.</translation>
    </message>
    <message>
        <source>A goal is still being tried on copies.</source>
        <translation>Un objetivo todavía se está probando en copias.</translation>
    </message>
    <message>
        <source>You have gone back in time: what you did after this moment does not count.</source>
        <translation>Has retrocedido en el tiempo: lo que hiciste después de este momento no cuenta.</translation>
    </message>
    <message>
        <source>This try is longer than six hours of the cluster&apos;s time, and cannot be checked. Go back to an earlier moment.</source>
        <translation>Este intento dura más de seis horas del clúster y no se puede comprobar. Vuelve a un momento anterior.</translation>
    </message>
    <message>
        <source>The file holds your name, the exercise, all that you did and typed in the cluster with your earlier tries, your answers, and the hints that you opened (%1 of %2). This branch counts, up to the moment that you see. Nothing is sent: you give the file to your teacher.</source>
        <translation>El archivo contiene tu nombre, el ejercicio, todo lo que hiciste y escribiste en el clúster con tus intentos anteriores, tus respuestas y las pistas que abriste (%1 de %2). Cuenta esta rama, hasta el momento que ves. No se envía nada: tú le das el archivo a tu docente.</translation>
    </message>
    <message>
        <source>It is not solved. Rules that were broken: %1.</source>
        <translation>No está resuelto. Reglas rotas: %1.</translation>
    </message>
    <message>
        <source>Submit</source>
        <translation>Entregar</translation>
    </message>
</context>
<context>
    <name>maqueta::views::HandInPanel</name>
    <message>
        <source>What your solution does</source>
        <translation>Lo que hace tu solución</translation>
    </message>
    <message>
        <source>This student changed nothing</source>
        <translation>Esta persona no cambió nada</translation>
    </message>
    <message>
        <source>What this student did</source>
        <translation>Lo que hizo esta persona</translation>
    </message>
    <message>
        <source>a click goes there</source>
        <translation>un clic lleva allí</translation>
    </message>
    <message>
        <source>Close the replay</source>
        <translation>Cerrar la repetición</translation>
    </message>
    <message>
        <source>Go to the first error</source>
        <translation>Ir al primer error</translation>
    </message>
    <message>
        <source>Compare with my solution</source>
        <translation>Comparar con mi solución</translation>
    </message>
    <message>
        <source>Shows your solution at the same moment, until you press it again.</source>
        <translation>Muestra tu solución en el mismo momento, hasta que vuelvas a pulsarlo.</translation>
    </message>
    <message>
        <source>Opens a copy of this run. The file never changes.</source>
        <translation>Abre una copia de esta ejecución. El archivo nunca cambia.</translation>
    </message>
    <message>
        <source>Open on the diagram</source>
        <translation>Abrir en el diagrama</translation>
    </message>
    <message>
        <source>The chosen submission</source>
        <translation>La entrega elegida</translation>
    </message>
</context>
<context>
    <name>maqueta::views::Inspector</name>
    <message>
        <source>Overview</source>
        <translation>Resumen</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>¿Por qué?</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Eventos</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>Nothing is selected</source>
        <translation>No hay nada seleccionado</translation>
    </message>
    <message>
        <source>%1 parts selected</source>
        <translation>%1 partes seleccionadas</translation>
    </message>
    <message>
        <source>They move together, and can be aligned.</source>
        <translation>Se mueven juntas y se pueden alinear.</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>What belongs to it</source>
        <translation>Lo que le pertenece</translation>
    </message>
    <message>
        <source>Click a part of the cluster to see what it is, how it is doing and what has happened to it.</source>
        <translation>Haz clic en una parte del clúster para ver qué es, cómo está y qué le ha pasado.</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Detalles</translation>
    </message>
</context>
<context>
    <name>maqueta::views::LessonList</name>
    <message>
        <source>Does not open</source>
        <translation>No se abre</translation>
    </message>
    <message>
        <source>Exercise</source>
        <translation>Ejercicio</translation>
    </message>
    <message>
        <source>Lesson</source>
        <translation>Lección</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>finished</source>
        <translation>terminado</translation>
    </message>
    <message>
        <source>comes next</source>
        <translation>es lo siguiente</translation>
    </message>
    <message>
        <source>Comes next</source>
        <translation>Siguiente</translation>
    </message>
</context>
<context>
    <name>maqueta::views::LessonOffers</name>
    <message>
        <source>What if?</source>
        <translation>¿Y si…?</translation>
    </message>
    <message>
        <source>Back to the lesson</source>
        <translation>Volver a la lección</translation>
    </message>
</context>
<context>
    <name>maqueta::views::LessonPage</name>
    <message>
        <source>Lesson</source>
        <translation>Lección</translation>
    </message>
    <message>
        <source>No lesson runs: this cluster is yours.</source>
        <translation>No hay ninguna lección en marcha: este clúster es tuyo.</translation>
    </message>
    <message>
        <source>Now you</source>
        <translation>Ahora tú</translation>
    </message>
    <message>
        <source>Choose a lesson or an exercise of the course</source>
        <translation>Elige una lección o un ejercicio del curso</translation>
    </message>
</context>
<context>
    <name>maqueta::views::LogsPage</name>
    <message>
        <source>Container</source>
        <translation>Contenedor</translation>
    </message>
    <message>
        <source>The run before</source>
        <translation>La ejecución anterior</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
    <message>
        <source>It has not started, or its node does not answer.</source>
        <translation>No ha arrancado, o su nodo no responde.</translation>
    </message>
    <message>
        <source>It has no earlier run, or that printed nothing.</source>
        <translation>No tiene una ejecución anterior, o no escribió nada.</translation>
    </message>
    <message>
        <source>It has printed nothing.</source>
        <translation>No ha escrito nada.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::MessageBar</name>
    <message>
        <source>Progress</source>
        <translation>Avance</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Cancelar</translation>
    </message>
</context>
<context>
    <name>maqueta::views::Minimap</name>
    <message>
        <source>Click to look there; Ctrl+0 shows everything</source>
        <translation>Haz clic para mirar ahí; Ctrl+0 lo muestra todo</translation>
    </message>
    <message>
        <source>Map of the diagram</source>
        <translation>Mapa del diagrama</translation>
    </message>
</context>
<context>
    <name>maqueta::views::NoteField</name>
    <message>
        <source>Text of the note</source>
        <translation>Texto de la nota</translation>
    </message>
    <message>
        <source>Ctrl+Enter ends</source>
        <translation>Ctrl+Intro termina</translation>
    </message>
    <message>
        <source>%1 of %2 characters</source>
        <translation>%1 de %2 caracteres</translation>
    </message>
</context>
<context>
    <name>maqueta::views::NoteTool</name>
    <message>
        <source>add a note</source>
        <translation>añadir una nota</translation>
    </message>
    <message>
        <source>add an arrow</source>
        <translation>añadir una flecha</translation>
    </message>
    <message>
        <source>add a frame</source>
        <translation>añadir un marco</translation>
    </message>
    <message>
        <source>move a note</source>
        <translation>mover una nota</translation>
    </message>
    <message>
        <source>Drag this to what the note is about.</source>
        <translation>Arrastra esto hasta aquello de lo que habla la nota.</translation>
    </message>
    <message>
        <source>A double click or Enter types. Ctrl+arrows move it, Ctrl+Shift+arrows its end, and Alt+Shift+arrows its beginning.</source>
        <translation>Con doble clic o Intro se escribe. Ctrl+flechas la mueven; Ctrl+Mayús+flechas mueven su final, y Alt+Mayús+flechas, su principio.</translation>
    </message>
    <message>
        <source>Edit the text</source>
        <translation>Editar el texto</translation>
    </message>
    <message>
        <source>Delete</source>
        <translation>Borrar</translation>
    </message>
    <message>
        <source>Add a note</source>
        <translation>Añadir una nota</translation>
    </message>
    <message>
        <source>Add an arrow</source>
        <translation>Añadir una flecha</translation>
    </message>
    <message>
        <source>Add a frame</source>
        <translation>Añadir un marco</translation>
    </message>
    <message>
        <source>delete a note</source>
        <translation>borrar una nota</translation>
    </message>
    <message>
        <source>write a note</source>
        <translation>escribir una nota</translation>
    </message>
    <message>
        <source>Annotate</source>
        <translation>Anotar</translation>
    </message>
</context>
<context>
    <name>maqueta::views::NowYouBar</name>
    <message>
        <source>The lesson is over.</source>
        <translation>La lección ha terminado.</translation>
    </message>
    <message>
        <source>Now you</source>
        <translation>Ahora tú</translation>
    </message>
    <message>
        <source>Next: %1</source>
        <translation>Siguiente: %1</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
</context>
<context>
    <name>maqueta::views::PaletteView</name>
    <message>
        <source>Palette</source>
        <translation>Paleta</translation>
    </message>
    <message>
        <source>Names in the palette</source>
        <translation>Nombres en la paleta</translation>
    </message>
    <message>
        <source>%1, open group</source>
        <translation>%1, grupo abierto</translation>
    </message>
    <message>
        <source>%1, folded group</source>
        <translation>%1, grupo plegado</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filtrar</translation>
    </message>
    <message>
        <source>Fewer</source>
        <translation>Menos</translation>
    </message>
    <message>
        <source>More…</source>
        <translation>Más…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::PictureButtons</name>
    <message>
        <source>Adds a machine for pods</source>
        <translation>Añade una máquina para pods</translation>
    </message>
    <message>
        <source>Saves all that etcd stores</source>
        <translation>Guarda todo lo que almacena etcd</translation>
    </message>
    <message>
        <source>Brings the cluster back to this snapshot</source>
        <translation>Devuelve el clúster a este snapshot</translation>
    </message>
    <message>
        <source>Take a snapshot</source>
        <translation>Tomar un snapshot</translation>
    </message>
    <message>
        <source>Restore snapshot %1…</source>
        <translation>Restaurar el snapshot %1…</translation>
    </message>
    <message>
        <source>Restore…</source>
        <translation>Restaurar…</translation>
    </message>
    <message>
        <source>Fit</source>
        <translation>Ajustar</translation>
    </message>
    <message>
        <source>Legend</source>
        <translation>Leyenda</translation>
    </message>
    <message>
        <source>Add a worker</source>
        <translation>Añadir un worker</translation>
    </message>
    <message>
        <source>Explains what is on the diagram</source>
        <translation>Explica lo que hay en el diagrama</translation>
    </message>
    <message>
        <source>Shows the whole diagram (Ctrl+0)</source>
        <translation>Muestra el diagrama entero (Ctrl+0)</translation>
    </message>
    <message>
        <source>One pod fewer of %1</source>
        <translation>Un pod menos de %1</translation>
    </message>
    <message>
        <source>One more pod of %1</source>
        <translation>Un pod más de %1</translation>
    </message>
    <message>
        <source>Changes the desired number of pods</source>
        <translation>Cambia el número deseado de pods</translation>
    </message>
</context>
<context>
    <name>maqueta::views::PinCard</name>
    <message>
        <source>First say where to look, then why, then what to do.</source>
        <translation>Di primero dónde mirar, luego por qué y luego qué hacer.</translation>
    </message>
    <message>
        <source>An opening sentence, if you like</source>
        <translation>Una frase inicial, si quieres</translation>
    </message>
    <message>
        <source>What should the class notice?</source>
        <translation>¿En qué debe fijarse la clase?</translation>
    </message>
    <message>
        <source>Remove this marker</source>
        <translation>Quitar este marcador</translation>
    </message>
    <message>
        <source>Remove this marker (Delete)</source>
        <translation>Quitar este marcador (Supr)</translation>
    </message>
</context>
<context>
    <name>maqueta::views::PinLane</name>
    <message>
        <source>The class watches</source>
        <translation>La clase mira</translation>
    </message>
    <message>
        <source>Drag the flag past what students must not see.</source>
        <translation>Arrastra la bandera más allá de lo que los alumnos no deben ver.</translation>
    </message>
    <message>
        <source>The preparation</source>
        <translation>La preparación</translation>
    </message>
    <message>
        <source>Students do not see it.</source>
        <translation>Los alumnos no la ven.</translation>
    </message>
    <message>
        <source>Your solution</source>
        <translation>Tu solución</translation>
    </message>
    <message>
        <source>Students never see it. It proves that the goals can be met.</source>
        <translation>Los alumnos nunca la ven. Demuestra que los objetivos se pueden cumplir.</translation>
    </message>
    <message>
        <source>With an exercise start (T) the lesson becomes an exercise.</source>
        <translation>Con un inicio de ejercicio (T) la lección pasa a ser un ejercicio.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::PowerTool</name>
    <message>
        <source>A click cuts the power of %1.</source>
        <translation>Un clic corta la corriente de %1.</translation>
    </message>
    <message>
        <source>A click switches %1 on.</source>
        <translation>Un clic enciende %1.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::QuestionBar</name>
    <message>
        <source>Show</source>
        <translation>Mostrar</translation>
    </message>
    <message>
        <source>Show the answer</source>
        <translation>Mostrar la respuesta</translation>
    </message>
</context>
<context>
    <name>maqueta::views::QuestionForm</name>
    <message>
        <source>What should the class predict?</source>
        <translation>¿Qué debe predecir la clase?</translation>
    </message>
    <message>
        <source>Why is the ticked answer right?</source>
        <translation>¿Por qué es correcta la respuesta marcada?</translation>
    </message>
    <message>
        <source>Then the cluster shows it:</source>
        <translation>Después lo muestra el clúster:</translation>
    </message>
    <message>
        <source>What should the class notice?</source>
        <translation>¿En qué debe fijarse la clase?</translation>
    </message>
    <message>
        <source>Add an answer</source>
        <translation>Añadir una respuesta</translation>
    </message>
    <message>
        <source>Answer %1</source>
        <translation>Respuesta %1</translation>
    </message>
    <message>
        <source>Answer %1 is the right one</source>
        <translation>La respuesta %1 es la correcta</translation>
    </message>
    <message>
        <source>Remove answer %1</source>
        <translation>Quitar la respuesta %1</translation>
    </message>
</context>
<context>
    <name>maqueta::views::QueueModel</name>
    <message>
        <source>active</source>
        <translation>activo</translation>
    </message>
    <message>
        <source>back-off</source>
        <translation>back-off</translation>
    </message>
    <message>
        <source>unschedulable</source>
        <translation>sin nodo posible</translation>
    </message>
    <message>
        <source>gated</source>
        <translation>retenido</translation>
    </message>
    <message>
        <source>its turn</source>
        <translation>su turno</translation>
    </message>
    <message>
        <source>its gates are taken away</source>
        <translation>que quiten sus gates</translation>
    </message>
    <message>
        <source>%1, in %2 s</source>
        <translation>%1, en %2 s</translation>
    </message>
    <message>
        <source>%1 at the latest, in %2 s</source>
        <translation>a más tardar %1, en %2 s</translation>
    </message>
    <message>
        <source>Pod</source>
        <translation>Pod</translation>
    </message>
    <message>
        <source>Waits in</source>
        <translation>Espera en</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Desde</translation>
    </message>
    <message>
        <source>Until</source>
        <translation>Hasta</translation>
    </message>
    <message>
        <source>Tries</source>
        <translation>Intentos</translation>
    </message>
    <message>
        <source>Rejected by</source>
        <translation>Lo rechaza</translation>
    </message>
    <message>
        <source>It helps when</source>
        <translation>Ayuda cuando</translation>
    </message>
</context>
<context>
    <name>maqueta::views::QueuePanel</name>
    <message>
        <source>Scheduling queue</source>
        <translation>Cola del planificador</translation>
    </message>
    <message>
        <source>No scheduler is in charge: nobody decides about pods.</source>
        <translation>Ningún planificador está al mando: nadie decide sobre los pods.</translation>
    </message>
    <message>
        <source>No pod waits for a node.</source>
        <translation>Ningún pod espera un nodo.</translation>
    </message>
    <message>
        <source>%1 active · %2 in back-off · %3 unschedulable · %4 gated</source>
        <translation>%1 activos · %2 en back-off · %3 sin nodo posible · %4 retenidos</translation>
    </message>
    <message>
        <source>the first %1 are listed</source>
        <translation>se listan los %1 primeros</translation>
    </message>
</context>
<context>
    <name>maqueta::views::RecordingBar</name>
    <message>
        <source>The recording</source>
        <translation>La grabación</translation>
    </message>
    <message>
        <source>Add here</source>
        <translation>Añadir aquí</translation>
    </message>
    <message>
        <source>It goes where the cursor of the timeline is.</source>
        <translation>Se coloca donde está el cursor de la línea de tiempo.</translation>
    </message>
    <message>
        <source>Timeline with markers</source>
        <translation>Línea de tiempo con marcadores</translation>
    </message>
</context>
<context>
    <name>maqueta::views::RecordingPanel</name>
    <message>
        <source>change a text</source>
        <translation>cambiar un texto</translation>
    </message>
    <message>
        <source>remove a goal</source>
        <translation>quitar un objetivo</translation>
    </message>
    <message>
        <source>change what students may use</source>
        <translation>cambiar lo que pueden usar los alumnos</translation>
    </message>
    <message>
        <source>The lesson that is being recorded</source>
        <translation>La lección que se está grabando</translation>
    </message>
    <message>
        <source>Title</source>
        <translation>Título</translation>
    </message>
    <message>
        <source>Type a title</source>
        <translation>Escribe un título</translation>
    </message>
    <message>
        <source>Task</source>
        <translation>Tarea</translation>
    </message>
    <message>
        <source>Tell the students in two sentences what they must achieve.</source>
        <translation>Di a los alumnos en dos frases qué deben conseguir.</translation>
    </message>
    <message>
        <source>Subtitle</source>
        <translation>Subtítulo</translation>
    </message>
    <message>
        <source>Say in one line what the lesson shows.</source>
        <translation>Di en una línea qué muestra la lección.</translation>
    </message>
    <message>
        <source>Now you</source>
        <translation>Ahora tú</translation>
    </message>
    <message>
        <source>Closing note</source>
        <translation>Nota final</translation>
    </message>
    <message>
        <source>Write the English texts. One language is enough.</source>
        <translation>Escribe los textos en inglés. Basta con un idioma.</translation>
    </message>
    <message>
        <source>Write the Spanish texts. One language is enough.</source>
        <translation>Escribe los textos en español. Basta con un idioma.</translation>
    </message>
    <message>
        <source>Goals</source>
        <translation>Objetivos</translation>
    </message>
    <message>
        <source>Students may use</source>
        <translation>Los alumnos pueden usar</translation>
    </message>
    <message>
        <source>Checked as you work</source>
        <translation>Se comprueba mientras trabajas</translation>
    </message>
    <message>
        <source>Try as a student</source>
        <translation>Probar como alumno</translation>
    </message>
    <message>
        <source>Save for the class…</source>
        <translation>Guardar para la clase…</translation>
    </message>
    <message>
        <source>Students may create, change and delete objects.</source>
        <translation>Los alumnos pueden crear, cambiar y borrar objetos.</translation>
    </message>
    <message>
        <source>Terminal</source>
        <translation>Terminal</translation>
    </message>
    <message>
        <source>Students may use kubectl, and shells in pods.</source>
        <translation>Los alumnos pueden usar kubectl y shells en los pods.</translation>
    </message>
    <message>
        <source>Machines</source>
        <translation>Máquinas</translation>
    </message>
    <message>
        <source>Students may switch, add and remove machines, and use snapshots.</source>
        <translation>Los alumnos pueden encender, apagar, añadir y quitar máquinas, y usar snapshots.</translation>
    </message>
    <message>
        <source>Faults</source>
        <translation>Fallos</translation>
    </message>
    <message>
        <source>Students may break things, and change the load and the visitors.</source>
        <translation>Los alumnos pueden provocar fallos y cambiar la carga y los visitantes.</translation>
    </message>
    <message>
        <source>Diagnoses</source>
        <translation>Diagnósticos</translation>
    </message>
    <message>
        <source>all the time</source>
        <translation>en todo momento</translation>
    </message>
    <message>
        <source>for %1 s</source>
        <translation>durante %1 s</translation>
    </message>
    <message>
        <source>at the end</source>
        <translation>al final</translation>
    </message>
    <message>
        <source>after goal %1</source>
        <translation>tras el objetivo %1</translation>
    </message>
    <message>
        <source>1 hint</source>
        <translation>1 pista</translation>
    </message>
    <message>
        <source>%1 hints</source>
        <translation>%1 pistas</translation>
    </message>
    <message>
        <source>It writes the file that you hand out, which has no solution.</source>
        <translation>Escribe el archivo que repartes, que no lleva la solución.</translation>
    </message>
    <message>
        <source>Save your work, to go on later</source>
        <translation>Guardar tu trabajo para seguir más tarde</translation>
    </message>
    <message>
        <source>It keeps all of the recording, with your solution (Ctrl+S).</source>
        <translation>Conserva toda la grabación, con tu solución (Ctrl+S).</translation>
    </message>
    <message>
        <source>Check: running</source>
        <translation>Comprobación: en curso</translation>
    </message>
    <message>
        <source>✓ Check: passed</source>
        <translation>✓ Comprobación: superada</translation>
    </message>
    <message>
        <source>✓ Check: passed, with 1 note</source>
        <translation>✓ Comprobación: superada, con 1 nota</translation>
    </message>
    <message>
        <source>✓ Check: passed, with %1 notes</source>
        <translation>✓ Comprobación: superada, con %1 notas</translation>
    </message>
    <message>
        <source>add one on the diagram (G)</source>
        <translation>añade uno en el diagrama (G)</translation>
    </message>
    <message>
        <source>Objects</source>
        <translation>Objetos</translation>
    </message>
    <message>
        <source>What should the students try when the lesson is over?</source>
        <translation>¿Qué deben probar los alumnos cuando acabe la lección?</translation>
    </message>
    <message>
        <source>The window names the cause of a problem. Leave this off when the students must find the fault.</source>
        <translation>La ventana nombra la causa de un problema. Déjalo desactivado si los alumnos deben encontrar el fallo.</translation>
    </message>
    <message>
        <source>Check: %1 to fix</source>
        <translation>Comprobación: %1 por arreglar</translation>
    </message>
</context>
<context>
    <name>maqueta::views::RequestPanel</name>
    <message>
        <source>%1 in all</source>
        <translation>%1 en total</translation>
    </message>
    <message>
        <source>%1 so far</source>
        <translation>%1 hasta ahora</translation>
    </message>
    <message>
        <source>Visitor</source>
        <translation>Visitante</translation>
    </message>
    <message>
        <source>Where is %1?</source>
        <translation>¿Dónde está %1?</translation>
    </message>
    <message>
        <source>Which pod gets it?</source>
        <translation>¿Qué pod la recibe?</translation>
    </message>
    <message>
        <source>Is that allowed?</source>
        <translation>¿Está permitido?</translation>
    </message>
    <message>
        <source>What comes back?</source>
        <translation>¿Qué vuelve?</translation>
    </message>
    <message>
        <source>DNS knows</source>
        <translation>Lo sabe el DNS</translation>
    </message>
    <message>
        <source>The rules of the node say</source>
        <translation>Lo dicen las reglas del nodo</translation>
    </message>
    <message>
        <source>Network policies decide</source>
        <translation>Deciden las políticas de red</translation>
    </message>
    <message>
        <source>The answer, and its time</source>
        <translation>La respuesta, y su tiempo</translation>
    </message>
    <message>
        <source>No answer yet, gives up in %1 s</source>
        <translation>Aún sin respuesta, desiste en %1 s</translation>
    </message>
    <message>
        <source>One request</source>
        <translation>Una petición</translation>
    </message>
    <message>
        <source>Close; the request goes on</source>
        <translation>Cerrar; la petición sigue</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>The name is enough</source>
        <translation>Basta el nombre</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ResultsModel</name>
    <message>
        <source>No. %1</source>
        <translation>N.º %1</translation>
    </message>
    <message>
        <source>Question</source>
        <translation>Pregunta</translation>
    </message>
    <message>
        <source>Questions</source>
        <translation>Preguntas</translation>
    </message>
    <message>
        <source>Hints</source>
        <translation>Pistas</translation>
    </message>
    <message>
        <source>Minutes</source>
        <translation>Minutos</translation>
    </message>
    <message>
        <source>What happened, in order</source>
        <translation>Qué pasó, en orden</translation>
    </message>
    <message>
        <source>Replay</source>
        <translation>Repetición</translation>
    </message>
    <message>
        <source>met</source>
        <translation>cumplido</translation>
    </message>
    <message>
        <source>not met</source>
        <translation>sin cumplir</translation>
    </message>
    <message>
        <source>kept</source>
        <translation>respetada</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>rota</translation>
    </message>
    <message>
        <source>%1 of %2 right</source>
        <translation>%1 de %2 correctas</translation>
    </message>
    <message>
        <source>%1 min on the cluster&apos;s clock</source>
        <translation>%1 min en el reloj del clúster</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Reproducir</translation>
    </message>
    <message>
        <source>Goal %1: %2</source>
        <translation>Objetivo %1: %2</translation>
    </message>
    <message>
        <source>Rule %1: %2</source>
        <translation>Regla %1: %2</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>Actions: %1. Times of errors: %2.</source>
        <translation>Acciones: %1. Tramos con errores: %2.</translation>
    </message>
    <message>
        <source>Submission</source>
        <translation>Entrega</translation>
    </message>
    <message>
        <source>Grade</source>
        <translation>Nota</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ResultsPage</name>
    <message>
        <source>My solution</source>
        <translation>Mi solución</translation>
    </message>
    <message>
        <source>Choose a row to see its replay.</source>
        <translation>Elige una fila para ver su repetición.</translation>
    </message>
    <message>
        <source>Results of a class</source>
        <translation>Resultados de una clase</translation>
    </message>
    <message numerus="yes">
        <source>%n solved it</source>
        <translation>
            <numerusform>%n lo resolvió</numerusform>
            <numerusform>%n lo resolvieron</numerusform>
        </translation>
    </message>
    <message>
        <source>other files: %1</source>
        <translation>otros: %1</translation>
    </message>
    <message>
        <source>%1 not checked</source>
        <translation>%1 sin comprobar</translation>
    </message>
    <message>
        <source>Those who need help come first.</source>
        <translation>Quienes necesitan ayuda van primero.</translation>
    </message>
    <message>
        <source>Sorted by: %1</source>
        <translation>Orden: %1</translation>
    </message>
    <message>
        <source>%1 of %2 are shown.</source>
        <translation>Se muestran %1 de %2.</translation>
    </message>
    <message>
        <source>met</source>
        <translation>cumplido</translation>
    </message>
    <message>
        <source>not met</source>
        <translation>sin cumplir</translation>
    </message>
    <message>
        <source>broken</source>
        <translation>regla rota</translation>
    </message>
    <message>
        <source>Hide names</source>
        <translation>Ocultar nombres</translation>
    </message>
    <message>
        <source>Save as CSV…</source>
        <translation>Guardar CSV…</translation>
    </message>
    <message>
        <source>Sort the rows</source>
        <translation>Ordenar las filas</translation>
    </message>
    <message>
        <source>Another class…</source>
        <translation>Otra clase…</translation>
    </message>
    <message>
        <source>Another exercise file…</source>
        <translation>Otro archivo de ejercicio…</translation>
    </message>
    <message>
        <source>↑ ↓ choose a row · Space plays it · Enter opens it</source>
        <translation>↑ ↓ eligen una fila · Espacio la reproduce · Intro la abre</translation>
    </message>
    <message>
        <source>Diagram</source>
        <translation>Diagrama</translation>
    </message>
    <message>
        <source>Back to the diagram</source>
        <translation>Volver al diagrama</translation>
    </message>
    <message>
        <source>1 submission</source>
        <translation>1 entrega</translation>
    </message>
    <message>
        <source>%1 submissions</source>
        <translation>%1 entregas</translation>
    </message>
    <message>
        <source>Submissions</source>
        <translation>Entregas</translation>
    </message>
    <message>
        <source>Add submissions…</source>
        <translation>Añadir entregas…</translation>
    </message>
    <message>
        <source>Save for %1…</source>
        <translation>Guardar para %1…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ResultsTable</name>
    <message>
        <source>Who needs help</source>
        <translation>Quién necesita ayuda</translation>
    </message>
    <message>
        <source>of %1</source>
        <translation>de %1</translation>
    </message>
    <message>
        <source>R%1</source>
        <comment>rule, in short</comment>
        <translation>R%1</translation>
    </message>
    <message>
        <source>errors</source>
        <translation>errores</translation>
    </message>
    <message>
        <source>done</source>
        <translation>hecho</translation>
    </message>
    <message>
        <source>action</source>
        <translation>acción</translation>
    </message>
</context>
<context>
    <name>maqueta::views::RunStrip</name>
    <message>
        <source>Running until: %1 · now at %2</source>
        <translation>Ejecutando hasta que %1 · ahora en %2</translation>
    </message>
    <message>
        <source>Escape cancels, too</source>
        <translation>Escape también cancela</translation>
    </message>
    <message>
        <source>Found at %1: %2 · on the way there, now at %3</source>
        <translation>Hallado en %1: %2 · de camino, ahora en %3</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ScoreBar</name>
    <message>
        <source>%1: %2 points</source>
        <translation>%1: %2 puntos</translation>
    </message>
</context>
<context>
    <name>maqueta::views::SelectTool</name>
    <message>
        <source>%1. A click repairs it.</source>
        <translation>%1. Un clic lo repara.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::ShellView</name>
    <message>
        <source>Terminal</source>
        <translation>Terminal</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Copiar</translation>
    </message>
    <message>
        <source>Paste</source>
        <translation>Pegar</translation>
    </message>
</context>
<context>
    <name>maqueta::views::StudentActionList</name>
    <message>
        <source>Answered “%1”</source>
        <translation>Respondió «%1»</translation>
    </message>
    <message>
        <source>right</source>
        <translation>correcto</translation>
    </message>
    <message>
        <source>not right</source>
        <translation>incorrecto</translation>
    </message>
    <message>
        <source>Opened hint %1 for goal %2</source>
        <translation>Abrió la pista %1 del objetivo %2</translation>
    </message>
    <message>
        <source>Opened hint %1</source>
        <translation>Abrió la pista %1</translation>
    </message>
    <message>
        <source>goal %1</source>
        <translation>objetivo %1</translation>
    </message>
    <message>
        <source>goals %1</source>
        <translation>objetivos %1</translation>
    </message>
    <message>
        <source>rule broken</source>
        <translation>regla rota</translation>
    </message>
    <message>
        <source>1 error</source>
        <translation>1 error</translation>
    </message>
    <message>
        <source>%1 errors</source>
        <translation>%1 errores</translation>
    </message>
    <message>
        <source>Tried at the end: %1</source>
        <translation>Probado al final: %1</translation>
    </message>
</context>
<context>
    <name>maqueta::views::TimelineLane</name>
    <message>
        <source>Timeline</source>
        <translation>Línea de tiempo</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 de %2</translation>
    </message>
    <message>
        <source>%1 goes another way from here</source>
        <translation>%1 sigue otro camino desde aquí</translation>
    </message>
    <message>
        <source>The ticks are %1 s apart. They crowd where little happened.</source>
        <translation>Entre dos marcas pasan %1 s. Se juntan donde ocurrió poco.</translation>
    </message>
    <message>
        <source>Left and Right go by step, with Shift by event; Home and End go to the beginning and to the newest moment; Space plays and pauses; plus and minus zoom.</source>
        <translation>Izquierda y Derecha van paso a paso, con Mayús por eventos; Inicio y Fin van al principio y al momento más nuevo; Espacio reproduce y pausa; más y menos acercan y alejan.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::TopBar</name>
    <message>
        <source>Search</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>Export</source>
        <translation>Exportar</translation>
    </message>
    <message>
        <source>End  Esc</source>
        <translation>Salir  Esc</translation>
    </message>
</context>
<context>
    <name>maqueta::views::Transport</name>
    <message>
        <source>To the beginning</source>
        <translation>Al principio</translation>
    </message>
    <message>
        <source>Home</source>
        <translation>Inicio</translation>
    </message>
    <message>
        <source>Left</source>
        <translation>Izquierda</translation>
    </message>
    <message>
        <source>Pause</source>
        <translation>Pausa</translation>
    </message>
    <message>
        <source>Play</source>
        <translation>Reproducir</translation>
    </message>
    <message>
        <source>Space</source>
        <translation>Espacio</translation>
    </message>
    <message>
        <source>Right</source>
        <translation>Derecha</translation>
    </message>
    <message>
        <source>Speed ([ slower, ] faster)</source>
        <translation>Velocidad ([ más lento, ] más rápido)</translation>
    </message>
    <message>
        <source>Speed: %1</source>
        <translation>Velocidad: %1</translation>
    </message>
    <message>
        <source>Paced by what happens</source>
        <translation>Al ritmo de lo que pasa</translation>
    </message>
    <message>
        <source>The cluster&apos;s seconds in a second</source>
        <translation>Segundos del clúster por segundo</translation>
    </message>
    <message>
        <source>One step back</source>
        <translation>Un paso atrás</translation>
    </message>
    <message>
        <source>One step forward</source>
        <translation>Un paso adelante</translation>
    </message>
    <message>
        <source>Auto %1×</source>
        <translation>Auto %1×</translation>
    </message>
    <message>
        <source>Real time %1×</source>
        <translation>Tiempo real %1×</translation>
    </message>
    <message>
        <source>More speeds</source>
        <translation>Más velocidades</translation>
    </message>
</context>
<context>
    <name>maqueta::views::TroubleCard</name>
    <message>
        <source>It shows only these submissions.</source>
        <translation>Muestra solo estas entregas.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::WeakSpotsPage</name>
    <message>
        <source>Rank</source>
        <translation>Puesto</translation>
    </message>
    <message>
        <source>Workload</source>
        <translation>Carga de trabajo</translation>
    </message>
    <message>
        <source>What it costs</source>
        <translation>Qué cuesta</translation>
    </message>
    <message>
        <source>See it</source>
        <translation>Verlo</translation>
    </message>
    <message>
        <source>Weak spots · %1</source>
        <translation>Puntos débiles · %1</translation>
    </message>
    <message>
        <source>Weak spots</source>
        <translation>Puntos débiles</translation>
    </message>
    <message>
        <source>Copies of the cluster lose zones and nodes, and are drained…</source>
        <translation>Unas copias del clúster pierden zonas y nodos, y se vacían…</translation>
    </message>
    <message>
        <source>Search again</source>
        <translation>Buscar de nuevo</translation>
    </message>
    <message>
        <source>The cluster has changed since its weak spots were searched.</source>
        <translation>El clúster ha cambiado desde que se buscaron sus puntos débiles.</translation>
    </message>
    <message>
        <source>Weak spots are found by trying: copies of the cluster lose zones and nodes, and are drained.</source>
        <translation>Los puntos débiles se encuentran probando: unas copias del clúster pierden zonas y nodos, y se vacían.</translation>
    </message>
    <message>
        <source>Search</source>
        <translation>Buscar</translation>
    </message>
    <message>
        <source>Weakness</source>
        <translation>Debilidad</translation>
    </message>
    <message>
        <source>Try a fix</source>
        <translation>Probar una corrección</translation>
    </message>
    <message>
        <source>All fixes as YAML…</source>
        <translation>Todas las correcciones como YAML…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::WhatHappenedCard</name>
    <message>
        <source>What happened</source>
        <translation>Qué ha pasado</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>Storyboard…</source>
        <translation>Viñetas…</translation>
    </message>
    <message>
        <source>Export this story as panels for a handout</source>
        <translation>Exportar esta historia en viñetas para repartir</translation>
    </message>
</context>
<context>
    <name>maqueta::views::WhatIfPanel</name>
    <message>
        <source>What if…</source>
        <translation>¿Y si…?</translation>
    </message>
    <message>
        <source>Today</source>
        <translation>Hoy</translation>
    </message>
    <message>
        <source>Afterwards</source>
        <translation>Después</translation>
    </message>
    <message>
        <source>The key T changes between today and afterwards.</source>
        <translation>La tecla T cambia entre hoy y después.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Cerrar</translation>
    </message>
    <message>
        <source>and also…</source>
        <translation>y además…</translation>
    </message>
    <message>
        <source>How many more fit?</source>
        <translation>¿Cuántos más caben?</translation>
    </message>
    <message>
        <source>Show all</source>
        <translation>Ver todo</translation>
    </message>
    <message>
        <source>Watch it happen</source>
        <translation>Ver cómo ocurre</translation>
    </message>
    <message>
        <source>Save as a report…</source>
        <translation>Guardar como informe…</translation>
    </message>
    <message>
        <source>Choose a question</source>
        <translation>Elige una pregunta</translation>
    </message>
    <message>
        <source>Question: %1</source>
        <translation>Pregunta: %1</translation>
    </message>
    <message>
        <source>Take out of the question: %1</source>
        <translation>Quitar de la pregunta: %1</translation>
    </message>
    <message>
        <source>Choose a workload</source>
        <translation>Elige una carga</translation>
    </message>
    <message>
        <source>Why?</source>
        <translation>¿Por qué?</translation>
    </message>
    <message>
        <source>The cluster behaves as the model of Kubernetes does.</source>
        <translation>El clúster se comporta como el modelo de Kubernetes.</translation>
    </message>
    <message>
        <source>What real programs and a cloud do.</source>
        <translation>Lo que hacen los programas reales y una nube.</translation>
    </message>
    <message>
        <source>Assumed:</source>
        <translation>Supuesto:</translation>
    </message>
    <message>
        <source>Not modelled:</source>
        <translation>No se modela:</translation>
    </message>
    <message>
        <source>What is assumed</source>
        <translation>Qué se supone</translation>
    </message>
    <message>
        <source>Left out of the copy:</source>
        <translation>Omitido en la copia:</translation>
    </message>
    <message>
        <source>It happens to a copy of the cluster…</source>
        <translation>Le ocurre a una copia del clúster…</translation>
    </message>
    <message>
        <source>Lose a zone, drain a node or scale a workload. It happens in a branch, and today’s cluster stays as it is.</source>
        <translation>Pierde una zona, vacía un nodo o escala una carga. Ocurre en una rama, y el clúster de hoy queda como está.</translation>
    </message>
    <message>
        <source>The cluster has changed since this was asked.</source>
        <translation>El clúster ha cambiado desde que se preguntó esto.</translation>
    </message>
    <message>
        <source>Ask again</source>
        <translation>Preguntar de nuevo</translation>
    </message>
    <message>
        <source>The question was cancelled.</source>
        <translation>Se canceló la pregunta.</translation>
    </message>
    <message>
        <source>The scheduler places copies…</source>
        <translation>El scheduler coloca copias…</translation>
    </message>
    <message>
        <source>The cluster has changed since.</source>
        <translation>El clúster ha cambiado desde entonces.</translation>
    </message>
    <message>
        <source>They are not counted.</source>
        <translation>No se han contado.</translation>
    </message>
    <message>
        <source>Start them in a branch</source>
        <translation>Arrancarlos en una rama</translation>
    </message>
    <message>
        <source>The workload gets the pods that fit today, and one more.</source>
        <translation>La carga de trabajo recibe los pods que caben hoy, y uno más.</translation>
    </message>
    <message>
        <source>Count</source>
        <translation>Contar</translation>
    </message>
    <message>
        <source>Try today&apos;s number in a branch</source>
        <translation>Probar la cifra de hoy en una rama</translation>
    </message>
    <message>
        <source>Copies of the pod were placed one by one. The next was refused:</source>
        <translation>Se colocaron copias del pod una a una. La siguiente se rechazó así:</translation>
    </message>
    <message>
        <source>The fix is tried on a copy…</source>
        <translation>La corrección se prueba en una copia…</translation>
    </message>
    <message>
        <source>Preparing the playback…</source>
        <translation>Preparando la reproducción…</translation>
    </message>
</context>
<context>
    <name>maqueta::views::WhyPage</name>
    <message>
        <source>Why?</source>
        <translation>¿Por qué?</translation>
    </message>
    <message>
        <source>Next</source>
        <translation>Siguiente</translation>
    </message>
    <message>
        <source>Ruled out</source>
        <translation>Descartados</translation>
    </message>
    <message>
        <source>What led here</source>
        <translation>Qué llevó hasta aquí</translation>
    </message>
    <message>
        <source>Nothing has happened to it yet.</source>
        <translation>Aún no le ha pasado nada.</translation>
    </message>
    <message>
        <source>Compare this node with another</source>
        <translation>Comparar este nodo con otro</translation>
    </message>
    <message>
        <source>Compare %1</source>
        <translation>Comparar %1</translation>
    </message>
    <message>
        <source>Tick another node to compare the two.</source>
        <translation>Marca otro nodo para comparar los dos.</translation>
    </message>
    <message>
        <source>%1 and %2</source>
        <translation>%1 y %2</translation>
    </message>
    <message>
        <source>In all</source>
        <translation>En total</translation>
    </message>
    <message>
        <source>Who made room</source>
        <translation>Quién dejó sitio</translation>
    </message>
    <message>
        <source>Who could make room</source>
        <translation>Quién podría dejar sitio</translation>
    </message>
    <message>
        <source>The Scheduler would take this node.</source>
        <translation>El Scheduler tomaría este nodo.</translation>
    </message>
    <message>
        <source>%1 of them against a PodDisruptionBudget</source>
        <translation>%1 de ellos en contra de un PodDisruptionBudget</translation>
    </message>
    <message>
        <source>The points, plugin by plugin</source>
        <translation>Los puntos, plugin por plugin</translation>
    </message>
    <message>
        <source>Plugin</source>
        <translation>Plugin</translation>
    </message>
    <message>
        <source>raw</source>
        <translation>bruto</translation>
    </message>
    <message>
        <source>of 100</source>
        <translation>de 100</translation>
    </message>
    <message>
        <source>weight</source>
        <translation>peso</translation>
    </message>
    <message>
        <source>points</source>
        <translation>puntos</translation>
    </message>
    <message>
        <source>reserved for the control plane</source>
        <translation>reservado para el control plane</translation>
    </message>
    <message>
        <source>nothing is heard of it</source>
        <translation>no se sabe nada de él</translation>
    </message>
    <message>
        <source>not Ready</source>
        <translation>no está Ready</translation>
    </message>
    <message>
        <source>cordoned: it takes no new pods</source>
        <translation>en cordon: no admite pods nuevos</translation>
    </message>
    <message>
        <source>compare</source>
        <translation>comparar</translation>
    </message>
    <message>
        <source>What is wrong</source>
        <translation>Qué va mal</translation>
    </message>
</context>
<context>
    <name>maqueta::views::YamlCompleter</name>
    <message>
        <source>Completions</source>
        <translation>Sugerencias</translation>
    </message>
</context>
<context>
    <name>maqueta::views::YamlEditor</name>
    <message>
        <source>Discard</source>
        <translation>Descartar</translation>
    </message>
    <message>
        <source>Forgets what you typed. Ctrl+Z in the text brings it back.</source>
        <translation>Olvida lo que escribiste. Ctrl+Z en el texto lo recupera.</translation>
    </message>
    <message>
        <source>Apply</source>
        <translation>Aplicar</translation>
    </message>
    <message>
        <source>Sends your changes to the API (Ctrl+Enter).</source>
        <translation>Envía tus cambios a la API (Ctrl+Intro).</translation>
    </message>
    <message>
        <source>YAML of the selected object</source>
        <translation>YAML del objeto seleccionado</translation>
    </message>
    <message>
        <source>Select an object to see its YAML.</source>
        <translation>Selecciona un objeto para ver su YAML.</translation>
    </message>
    <message>
        <source>Ctrl+Enter applies. Ctrl+Space completes. Tab indents; after Escape it leaves the text.</source>
        <translation>Ctrl+Intro aplica. Ctrl+Espacio completa. Tab sangra; después de Esc sale del texto.</translation>
    </message>
    <message>
        <source>No field differs. The cluster keeps neither comments nor layout.</source>
        <translation>Ningún campo cambia. El clúster no guarda los comentarios ni el formato.</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Línea %1: %2</translation>
    </message>
    <message>
        <source>Waiting for the API…</source>
        <translation>Esperando a la API…</translation>
    </message>
    <message>
        <source>Apply drops inner comments</source>
        <translation>Aplicar quita los comentarios internos</translation>
    </message>
    <message>
        <source>Not applied yet</source>
        <translation>Aún sin aplicar</translation>
    </message>
    <message>
        <source>Preview</source>
        <translation>Vista previa</translation>
    </message>
    <message>
        <source>Type here or in the form. Ctrl+Enter applies.</source>
        <translation>Escribe aquí o en el formulario. Ctrl+Intro aplica.</translation>
    </message>
    <message>
        <source>More remarks are shown at their lines.</source>
        <translation>Hay más avisos en sus líneas.</translation>
    </message>
</context>
<context>
    <name>maqueta::views::form::ContainerChoice</name>
    <message>
        <source>Container %1, one of %2</source>
        <translation>Contenedor %1, uno de %2</translation>
    </message>
    <message>
        <source>Container %1</source>
        <translation>Contenedor %1</translation>
    </message>
    <message>
        <source>runs first</source>
        <translation>se ejecuta antes</translation>
    </message>
    <message>
        <source>Add a container</source>
        <translation>Añadir un contenedor</translation>
    </message>
    <message>
        <source>Remove this container</source>
        <translation>Quitar este contenedor</translation>
    </message>
</context>
<context>
    <name>maqueta::views::form::Form</name>
    <message>
        <source>Not simulated</source>
        <translation>No se simula</translation>
    </message>
    <message>
        <source>This pod is made from a template, and a change here ends with the pod.</source>
        <translation>Este pod sale de una plantilla, y un cambio aquí termina con el pod.</translation>
    </message>
    <message>
        <source>Edit the %1 %2</source>
        <translation>Editar el %1 %2</translation>
    </message>
    <message>
        <source>A field applies on Enter or when you leave it. Esc takes the typing back.</source>
        <translation>Un campo se aplica con Intro o al salir de él. Esc deshace lo escrito.</translation>
    </message>
    <message>
        <source>Delete and recreate it</source>
        <translation>Borrarlo y crearlo de nuevo</translation>
    </message>
    <message>
        <source>From Kubernetes 1.33 on, right-click the pod and choose Resize… to keep it.</source>
        <translation>Desde Kubernetes 1.33, haz clic derecho en el pod y elige Redimensionar… para conservarlo.</translation>
    </message>
</context>
</TS>
