<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.maqueta.Maqueta</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Maqueta</name>
  <summary>A working scale model of a Kubernetes cluster</summary>
  <summary xml:lang="es">Una maqueta que funciona de un clúster de Kubernetes</summary>
  <developer_name>The Maqueta authors</developer_name>
  <description>
    <p>
      Maqueta is a scale model of a highly available Kubernetes cluster in which every part is there and every
      part moves: etcd with Raft, API servers behind a load balancer, scheduler, controllers and kubelets, all
      of them talking only through messages that you can see travel.
    </p>
    <p>
      Drag a worker in, drop a Deployment on the cluster, pull the plug of the leader, restore the store from a
      snapshot, and undo it to watch it again. It needs no cloud, no container engine and no network.
    </p>
    <p xml:lang="es">
      Maqueta es un modelo a escala de un clúster de Kubernetes de alta disponibilidad en el que está cada pieza
      y cada pieza se mueve: etcd con Raft, servidores de API tras un balanceador, planificador, controladores y
      kubelets, que solo se hablan con mensajes que se ven viajar.
    </p>
    <p xml:lang="es">
      Arrastre un nodo, suelte un Deployment, desenchufe al líder, restaure el almacén desde una instantánea y
      deshágalo para verlo otra vez. No necesita nube, ni motor de contenedores, ni red.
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
