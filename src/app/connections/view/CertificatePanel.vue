<script setup lang="ts">
/**
 * Shows a server's certificate chain with its subjects and expiry dates. For a rejected certificate, it gives the
 * reason and offers to accept the certificate.
 */
import { computed, ref } from 'vue';
import type { ConnectionTestStep } from '../contract/connections.ts';
import { useFormat } from '../../shared/view/i18n/use-format.ts';
import { useText } from '../../shared/view/i18n/use-text.ts';
import Button from '../../shared/view/components/base/Button.vue';
import { useCopyToClipboard } from '../../shared/view/components/base/use-copy-to-clipboard.ts';

const { report, server } = defineProps<{ report: NonNullable<ConnectionTestStep['certificate']>; server: string }>();
const emit = defineEmits<{ accept: [fingerprint: string] }>();
const { t } = useText();
const copyText = useCopyToClipboard();
const { date } = useFormat();
const copied = ref<boolean>(false);

const serverCertificate = computed(() => report.chain[0]);
/**
 * The certificate that the problem text describes. It is the first certificate in the chain that is expired or not yet
 * valid. If there is none, it is the server's own certificate.
 */
const problemCertificate = computed(() => {
  const now = Date.now();
  return report.chain.find(({ fromMs, untilMs }) => now < fromMs || now > untilMs) ?? serverCertificate.value;
});
const problemText = computed(() => {
  const { problem, weakness } = report;
  if (problem === null) return null;
  if (problem === 'weak') return weakness && t(`access.certificate.problem.${weakness.kind}`, weakness);

  const names = serverCertificate.value?.names.join(', ');
  return t(`access.certificate.problem.${problem}`, {
    host: report.host,
    names: names === undefined || names === '' ? t('access.certificate.nobody') : names,
    subject: problemCertificate.value?.subject ?? '',
    until: date(problemCertificate.value?.untilMs ?? 0),
    from: date(problemCertificate.value?.fromMs ?? 0),
  });
});

async function copy(): Promise<void> {
  copied.value = await copyText(report.chain.map(({ pem }) => pem.trim()).join('\n'), null);
}
</script>

<template>
  <section
    class="certificate"
    :class="{ refused: report.problem !== null && !report.accepted }"
    :aria-label="t('access.certificate.title', { host: report.host })"
  >
    <p v-if="problemText" class="why">{{ problemText }}</p>
    <ol>
      <li v-for="(entry, at) in report.chain" :key="entry.fingerprint">
        <span class="name truncate" :title="entry.names.join(', ')">{{
          at === 0 ? entry.subject : t('access.certificate.signedBy', { issuer: entry.subject })
        }}</span>
        <span class="muted numeric">{{ t('access.certificate.until', { date: date(entry.untilMs) }) }}</span>
      </li>
    </ol>
    <p v-if="serverCertificate" class="fingerprint mono">
      {{ t('access.certificate.fingerprint') }} {{ serverCertificate.fingerprint }}
    </p>
    <div class="hstack">
      <Button
        v-if="report.problem !== null && !report.accepted && serverCertificate"
        size="small"
        @click="emit('accept', serverCertificate.fingerprint)"
        >{{ t('access.certificate.accept', { server }) }}</Button
      >
      <Button size="small" @click="copy">{{ t(copied ? 'common.copied' : 'access.certificate.copy') }}</Button>
    </div>
    <p v-if="report.problem !== null && !report.accepted" class="muted">{{ t('access.certificate.acceptHint') }}</p>
  </section>
</template>

<style scoped>
.certificate {
  display: flex;
  flex-direction: column;
  gap: var(--s-2);
  margin: 2px 0 var(--s-2);
  padding-inline-start: var(--s-3);
  border-inline-start: 2px solid var(--line-strong);
  font-size: var(--text-sm);
}

.refused {
  border-color: var(--danger);
}

li {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: var(--s-3);
  padding: 2px 0;
  border-bottom: 1px solid var(--line);
}

li:first-child .name {
  font-weight: var(--weight-medium);
}

.fingerprint {
  color: var(--text-muted);
  font-size: var(--text-xs);
  overflow-wrap: anywhere;
}
</style>
