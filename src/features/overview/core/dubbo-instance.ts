/** Returns whether Dubbo has registered a service instance, judging by its payload's class or its metadata keys. */
export const isDubboInstance = (framework: string | undefined, fieldNames: readonly string[] = []): boolean =>
  framework === 'Dubbo' || fieldNames.some((name) => name.startsWith('metadata.dubbo.'));
