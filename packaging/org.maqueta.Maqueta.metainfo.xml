<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.maqueta.Maqueta</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Maqueta</name>
  <summary>A visual simulator of a Kubernetes cluster</summary>
  <summary xml:lang="es">Un simulador visual de un clúster de Kubernetes</summary>
  <developer_name>The Maqueta authors</developer_name>
  <description>
    <p>
      Maqueta simulates a highly available Kubernetes cluster. It animates etcd with Raft, the API servers and
      their load balancer, the scheduler, the controllers, the kubelets, and the messages between them. Use it
      to teach, to experiment and to draw diagrams.
    </p>
    <p>
      Add a worker, drag a Deployment onto the cluster, power off the leader, restore an etcd snapshot, and
      rewind to watch it again. It needs no cloud, container engine or network connection.
    </p>
    <p xml:lang="es">
      Maqueta simula un clúster de Kubernetes de alta disponibilidad. Anima etcd con Raft, los API servers y su
      balanceador, el scheduler, los controladores, los kubelets y los mensajes entre ellos. Sirve para enseñar,
      experimentar y dibujar diagramas.
    </p>
    <p xml:lang="es">
      Permite añadir un worker, arrastrar un Deployment al clúster, apagar el líder, restaurar un snapshot de
      etcd y retroceder para verlo otra vez. No necesita nube, motor de contenedores ni conexión de red.
    </p>
  </description>
  <launchable type="desktop-id">org.maqueta.Maqueta.desktop</launchable>
  <provides>
    <binary>maqueta</binary>
    <mediatype>application/vnd.maqueta+json</mediatype>
    <mediatype>application/vnd.maqueta.lesson+json</mediatype>
  </provides>
  <categories>
    <category>Education</category>
    <category>ComputerScience</category>
  </categories>
  <content_rating type="oars-1.1"/>
</component>
