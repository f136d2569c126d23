<?xml version="1.0" encoding="UTF-8"?>
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/vnd.maqueta+json">
    <comment>Maqueta simulation file</comment>
    <comment xml:lang="es">archivo de simulación de Maqueta</comment>
    <sub-class-of type="application/json"/>
    <glob pattern="*.maqueta"/>
  </mime-type>
  <mime-type type="application/vnd.maqueta.lesson+json">
    <comment>Maqueta lesson</comment>
    <comment xml:lang="es">lección de Maqueta</comment>
    <sub-class-of type="application/json"/>
    <glob pattern="*.maqueta-lesson"/>
  </mime-type>
  <mime-type type="application/vnd.maqueta.snapshot">
    <comment>Maqueta snapshot of etcd</comment>
    <comment xml:lang="es">snapshot de etcd de Maqueta</comment>
    <magic>
      <match type="string" value="maqueta snapshot " offset="0"/>
    </magic>
    <glob pattern="*.snapshot"/>
  </mime-type>
</mime-info>
