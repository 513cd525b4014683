/** Returns the paths of a tree like Kafka's /brokers/topics, parents first. More than half of its znodes have children. */
export function listKafkaTopicPaths(root: string, topics: number, partitions: number): string[] {
  const paths = [root];
  for (let topic = 0; topic < topics; topic++) {
    const parent = `${root}/topic-${String(topic).padStart(4, '0')}`;
    paths.push(parent, `${parent}/partitions`);
    for (let n = 0; n < partitions; n++) paths.push(`${parent}/partitions/${n}`, `${parent}/partitions/${n}/state`);
  }
  return paths;
}
