<script setup lang="ts">
/** The Watches view. */
import FeedPanel from '../panels/FeedPanel.vue';

defineProps<{ connectionId: string }>();
</script>

<template>
  <FeedPanel :connection-id="connectionId" />
</template>
