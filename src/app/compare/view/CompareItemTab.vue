<script setup lang="ts">
/** A tab of the Compare view: a comparison, the changes of a subtree, or the review of a job that writes differences. */
import { computed, defineAsyncComponent } from 'vue';
import { REVIEW_SUBJECT_PREFIX, useReviewsStore } from '../../jobs/view/stores/reviews.ts';
import { getChangesPath } from './changes/open-changes.ts';
import CompareView from './CompareView.vue';

const ChangesView = defineAsyncComponent(() => import('./changes/ChangesView.vue'));
const ReviewView = defineAsyncComponent(() => import('./review/ReviewView.vue'));

const { subject } = defineProps<{ connectionId: string; subject: string }>();
const reviews = useReviewsStore();
const request = computed(() => reviews.bySubject.get(subject));
const changesPath = computed(() => getChangesPath(subject));
</script>

<template>
  <ReviewView v-if="request" :subject="subject" :request="request" />
  <ChangesView v-else-if="changesPath" :connection-id="connectionId" :path="changesPath" />
  <CompareView
    v-else-if="!subject.startsWith(REVIEW_SUBJECT_PREFIX)"
    :connection-id="connectionId"
    :subject="subject"
  />
</template>
