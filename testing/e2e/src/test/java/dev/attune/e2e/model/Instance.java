package dev.attune.e2e.model;

import java.util.List;

/** The running instances. Each application has two that no rule selects, so one of them always has the stable version. */
enum Instance {
    SHOP_1(App.SHOP),
    SHOP_2(App.SHOP),
    SHOP_BETA(App.SHOP),
    SHOP_GAMMA(App.SHOP),
    MAIL_1(App.MAIL),
    MAIL_2(App.MAIL),
    MAIL_BETA(App.MAIL);

    /** The instances that can have a canary rule, which is named after its instance. */
    static final List<Instance> WITH_RULES = List.of(SHOP_BETA, SHOP_GAMMA, MAIL_BETA);

    final App app;

    Instance(App app) {
        this.app = app;
    }

    @Override
    public String toString() {
        return Words.of(this);
    }
}
