package dev.attune.autopilot.imports;

import static org.assertj.core.api.Assertions.assertThat;

import dev.attune.autopilot.signals.InstanceNames;
import dev.attune.autopilot.signals.SignalScope;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class TargetMatcherTest {
    /**
     * Instances are {@code ENV/APP ID CLAIMED CONNECTION}, and processes are their labels. The result is that of prod/a: {@code ID=PROCESS}, {@code
     * ?AMBIGUOUS} or {@code !UNMATCHED}.
     */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
            address and job | prod/a x 10.0.0.1 proxy | job=a instance=10.0.0.1:80 | x=10.0.0.1:80
            address and connection | prod/a x 10.0.0.1 10.0.0.1 | job=pods instance=10.0.0.1:80 | x=10.0.0.1:80
            connection and label | prod/a x 10.9.9.9 127.0.0.1 | app=A instance=localhost:80 | x=localhost:80
            IPv6 | prod/a x ::1 proxy | job=ns/a instance=[::1]:80 | x=[::1]:80
            pod | prod/a a-0 - proxy | container=a pod=a-0 instance=10.0.0.1:80 | a-0=a-0
            host | prod/a web1 - proxy | job=a instance=web1.example.com:80 | web1=web1.example.com:80
            OpenTelemetry | prod/a a-0 - proxy | job=shop/a instance=shop.a-0.app | a-0=shop.a-0.app
            only a claim | prod/a x 10.0.0.1 10.0.0.7 | job=pods instance=10.0.0.1:80 | !10.0.0.1:80
            only a proxy | prod/a x 10.0.0.7 10.0.0.1 | job=gateway instance=10.0.0.1:80 | !10.0.0.1:80
            only a label | prod/a x 10.0.0.7 10.0.0.7 | job=a instance=10.0.0.1:80 | !10.0.0.1:80
            another name on the host | prod/a x 10.0.0.1 10.0.0.1 | application=crm instance=10.0.0.1:80 | !10.0.0.1:80
            a guessed name | prod/a nacos:1 10.0.0.1 10.0.0.1 | application=crm instance=10.0.0.1:80 | nacos:1=10.0.0.1:80
            a guessed name and a claim | prod/a nacos:1 10.0.0.1 10.0.0.7 | application=crm instance=10.0.0.1:80 | !10.0.0.1:80
            a neighbor's | prod/a x 10.0.0.1 10.0.0.1;prod/b y 10.0.0.2 10.0.0.2 | job=b instance=10.0.0.1:80 | ''
            two with labels | prod/a x 10.0.0.1 10.0.0.1;prod/b x 10.0.0.1 10.0.0.1 | job=b instance=10.0.0.1:80;job=a instance=10.0.0.1:81 | x=10.0.0.1:81
            two without | prod/a x 10.0.0.1 10.0.0.1;prod/b x 10.0.0.1 10.0.0.1 | job=j instance=10.0.0.1:80 | ?10.0.0.1:80
            a neighbor with its own | prod/a x 10.0.0.1 10.0.0.1;prod/b x 10.0.0.1 10.0.0.1 | job=b instance=10.0.0.1:80;job=j instance=10.0.0.1:81 | x=10.0.0.1:81
            a neighbor scraped twice | prod/a x 10.0.0.1 10.0.0.1;prod/b web1 10.0.0.1 10.0.0.1 | job=b instance=web1:80;job=j instance=10.0.0.1:80 | ?10.0.0.1:80
            its own and a neighbor's | prod/a x 10.0.0.1 10.0.0.1;prod/b x 10.0.0.1 10.0.0.1 | job=a instance=10.0.0.1:80;job=j instance=10.0.0.1:81 | x=10.0.0.1:80
            two ports | prod/a x 10.0.0.1 10.0.0.1 | job=a instance=10.0.0.1:80;job=a instance=10.0.0.1:81 | ?10.0.0.1:80 ?10.0.0.1:81
            scraped twice | prod/a x 10.0.0.1 proxy | job=a instance=10.0.0.1:80;job=pods app=a instance=10.0.0.1:80 | x=10.0.0.1:80
            ids on one host | prod/a p 10.0.0.1 10.0.0.1;prod/a q 10.0.0.1 10.0.0.1 | job=a pod=p instance=10.0.0.1:80;job=a pod=q instance=10.0.0.1:81 | p=p q=q
            two environments | prod/a x 10.0.0.1 proxy;test/a x 10.0.0.1 proxy | job=a instance=10.0.0.1:80 | ?10.0.0.1:80
            a namespace each | prod/a a-0 - proxy;test/a a-0 - proxy | job=a pod=a-0 namespace=test | ''
            a claim from elsewhere | prod/a x 10.0.0.1 10.0.0.1;test/a x 10.0.0.1 10.0.0.7 | job=a instance=10.0.0.1:80 | x=10.0.0.1:80
            """)
    void processes_matchOnlyWithConfirmation(String name, String instances, String processes, String expected) {
        List<InstanceNames> connected = Stream.of(instances.split(";", -1))
                .map(each -> each.split("[ /]", -1))
                .map(each -> new InstanceNames(
                        new SignalScope(each[0], each[1]), each[2], Set.of(each[2]), Set.of(each[3]), Set.of(each[4])))
                .toList();
        Map<ScrapedProcess, Set<String>> scraped = new HashMap<>();
        for (String each : processes.split(";", -1)) {
            Map<String, String> labels = Arrays.stream(each.split(" ", -1))
                    .map(label -> label.split("=", -1))
                    .collect(Collectors.toMap(label -> label[0], label -> label[1]));
            scraped.put(ScrapedProcess.of(labels), ScrapedProcess.listApplications(labels));
        }

        TargetMatcher.Result result = new TargetMatcher(connected).match(new SignalScope("prod", "a"), scraped);

        assertThat(Stream.of(
                                result.matched().entrySet().stream()
                                        .map(each -> each.getKey() + "="
                                                + each.getValue().describe()),
                                result.ambiguous().stream().map(each -> "?" + each.describe()),
                                result.unmatched().stream().map(each -> "!" + each.describe()))
                        .flatMap(each -> each)
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .as(name)
                .isEqualTo(expected);
    }

    @Test
    void anyText_staysText() {
        int[] alphabet = "\"'`\\|.*+?()[]{}^$#,=~ \n\0aZ9-:/é😀".codePoints().toArray();
        Random random = new Random(0);
        for (int i = 0; i < 2_000; i++) {
            int[] points = random.ints(1 + random.nextInt(8), 0, alphabet.length)
                    .map(each -> alphabet[each])
                    .toArray();
            String text = new String(points, 0, points.length);
            String quoted = WorkQueries.quote(text);
            // The string cannot end early, and has no escape but that of a backslash.
            assertThat(quoted.replace("\\\\", "")).matches("[\\w:/.{}-]*");
            Pattern pattern = Pattern.compile(quoted.replace("\\\\", "\\"));
            assertThat(text).matches(pattern);
            assertThat("_" + text.substring(1)).doesNotMatch(pattern);
            assertThat(text + text).doesNotMatch(pattern);
        }
    }
}
