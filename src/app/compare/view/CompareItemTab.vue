<script setup lang="ts">
/** A tab of the Compare view: a comparison, or the review of a job that writes differences. */
import { computed, defineAsyncComponent } from 'vue';
import { REVIEW_SUBJECT_PREFIX, useReviewsStore } from '../../jobs/view/stores/reviews.ts';
import CompareView from './CompareView.vue';

const ReviewView = defineAsyncComponent(() => import('./review/ReviewView.vue'));

const { subject } = defineProps<{ connectionId: string; subject: string }>();
const reviews = useReviewsStore();
const request = computed(() => reviews.bySubject.get(subject));
</script>

<template>
  <ReviewView v-if="request" :subject="subject" :request="request" />
  <CompareView
    v-else-if="!subject.startsWith(REVIEW_SUBJECT_PREFIX)"
    :connection-id="connectionId"
    :subject="subject"
  />
</template>
