package dev.attune.signals.series;

/** Receives the requests of an application as a {@link SignalStore} ingests them. Health probes are left out. */
public interface RequestListener {
    /** Ignores all requests. */
    RequestListener NONE = new RequestListener() {
        @Override
        public void count(RequestMetric metric, SeriesId series, double requests, double duration) {}

        @Override
        public void noteLoss() {}
    };

    /**
     * Receives what a series has gained since its last sample. The requests and their duration may arrive in separate calls.
     *
     * @param duration in the metric's unit. It can be negative, if it corrects the estimate of a histogram
     */
    void count(RequestMetric metric, SeriesId series, double requests, double duration);

    /** Called if a limit has cost a sample. */
    void noteLoss();
}
