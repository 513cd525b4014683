/** Writes one setting in each syntax in which the detector of secrets must treat it alike. */

const toVariable = (name: string): string =>
  name
    .replace(/([a-z])([A-Z])/g, '$1_$2')
    .replace(/\W/g, '_')
    .toUpperCase();
const nest = (name: string, value: string, wrap: (part: string, inner: string) => string): string =>
  name.split('.').reduceRight((inner, part) => wrap(part, inner), value);

export const SYNTAXES: Record<string, (name: string, value: string) => string> = {
  JSON: (name, value) => `{"${name}":"${value}"}`,
  'nested JSON': (name, value) => nest(name, `"${value}"`, (part, inner) => `{"${part}":${inner}}`),
  'JSON pair': (name, value) => JSON.stringify([{ name, value }], null, 2),
  'JSON pair, value first': (name, value) => JSON.stringify([{ value, name }]),
  'Kubernetes, value first': (name, value) => `env:\n  - value: ${value}\n    name: ${toVariable(name)}\n`,
  'Hadoop, value first': (name, value) => `<property><value>${value}</value><name>${name}</name></property>`,
  INI: (name, value) => `${name.replace(/^(?:(.*)\.)?/, '[$1]\n')} = ${value}\n`,
  YAML: (name, value) => `---\n${name}: ${value}\n`,
  'nested YAML': (name, value) =>
    nest(name, ` ${value}`, (part, inner) => `\n${part}:${inner.replaceAll('\n', '\n  ')}`),
  'YAML list': (name, value) => `${name}:\n- ${value}\n`,
  properties: (name, value) => `${name}=${value}\n`,
  'properties list': (name, value) => `${name}[0]=${value}\n`,
  'properties pair': (name, value) => `env[0].name=${name}\nenv[0].value=${value}\n`,
  'JSON pair with key': (name, value) => JSON.stringify([{ key: name, value }]),
  environment: (name, value) => `${toVariable(name)}=${value}\n`,
  shell: (name, value) => `export ${toVariable(name)}="${value}"\n`,
  Compose: (name, value) => `environment:\n  - ${toVariable(name)}=${value}\n`,
  Kubernetes: (name, value) => `env:\n  - name: ${toVariable(name)}\n    value: ${value}\n`,
  'XML element': (name, value) => `<${name} encrypted="no">${value}</${name}>`,
  'nested XML': (name, value) => nest(name, value, (part, inner) => `<${part}>\n${inner}\n</${part}>`),
  'XML attribute': (name, value) => `<db ${name}="${value}"/>`,
  Spring: (name, value) => `<property name='${name}' value='${value}'/>`,
  'Spring element': (name, value) => `<property name="${name}"><value>${value}</value></property>`,
  Solr: (name, value) => `<str name="${name}">${value}</str>`,
  'XML properties': (name, value) => `<entry key="${name}">${value}</entry>`,
  '.NET': (name, value) => `<add key="${name}" value="${value}"/>`,
  Hadoop: (name, value) => `<property><name>${name}</name><final>true</final><value>${value}</value></property>`,
  servlet: (name, value) => `<param><param-name>${name}</param-name><param-value>${value}</param-value></param>`,
};
