package dev.attune.spring.live;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class SpringClassesTest {
    @Test
    void sampleApplication_isNoPartOfSpring() {
        assertThat(SpringClasses.includes("org.springframework.boot.SpringApplication"))
                .isTrue();
        assertThat(SpringClasses.includes("org.springframework.samples.petclinic.owner.OwnerController"))
                .isFalse();
    }
}
