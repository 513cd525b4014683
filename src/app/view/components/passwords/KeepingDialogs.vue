<script setup lang="ts">
/** Renders the dialogs that unlock and configure password storage, on top of any other dialog. */
import { useKeepingStore } from '../../stores/keeping.ts';
import KeepDialog from './KeepDialog.vue';
import UnlockDialog from './UnlockDialog.vue';

const keeping = useKeepingStore();
</script>

<template>
  <UnlockDialog v-if="keeping.state?.asked || keeping.unlocking" />
  <KeepDialog v-else-if="keeping.deciding && keeping.state" :state="keeping.state" @close="keeping.deciding = false" />
</template>
