<?xml version="1.0" encoding="UTF-8"?>
<!-- An export is recognized by its first line. A *.jsonl pattern would make Zooscope open other programs' files too. -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-zooscope-export">
    <comment>Zooscope export</comment>
    <comment xml:lang="zh_CN">Zooscope 导出文件</comment>
    <sub-class-of type="text/plain"/>
    <icon name="zooscope-desktop"/>
    <magic priority="80">
      <match type="string" offset="0" value="{&quot;format&quot;:&quot;zooscope-export&quot;"/>
    </magic>
  </mime-type>
</mime-info>
