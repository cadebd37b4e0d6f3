package dev.attune.cli.command.support;

import dev.attune.api.files.ApplicationList;
import dev.attune.api.files.EnvironmentList;
import dev.attune.api.files.FileList;
import dev.attune.cli.api.ApiClient;
import dev.attune.cli.api.ApiPath;
import dev.attune.model.AttuneException;
import dev.attune.model.config.Coordinate;
import dev.attune.model.text.SpellChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Corrects a misspelled address with the names that the caller may read. An address is an environment, and optionally an application and a file. */
public final class NameSuggester {
    private final ApiClient client;

    public NameSuggester(CommandContext context) {
        this.client = context.client().withoutRetries();
    }

    /** Returns the address that was probably meant, as far as it exists. Empty if no part is misspelled, or a request fails. */
    public Optional<String> suggest(List<String> address) {
        List<String> corrected = new ArrayList<>();
        try {
            for (String part : address) {
                List<String> names = listNames(corrected);
                Optional<String> name =
                        names.contains(part) ? Optional.of(part) : SpellChecker.findNearest(part, names);
                if (name.isEmpty() && corrected.size() == 2) name = findLikelyFile(part, names);
                if (name.isEmpty()) break;
                corrected.add(name.get());
            }
        } catch (AttuneException e) {
            return Optional.empty();
        }
        return corrected.equals(address.subList(0, corrected.size()))
                ? Optional.empty()
                : Optional.of(String.join("/", corrected));
    }

    /** Returns the application's only file, or one that differs only in its extension. */
    private static Optional<String> findLikelyFile(String file, List<String> files) {
        String stem = file.substring(0, file.lastIndexOf('.') + 1);
        return files.stream()
                .filter(each -> files.size() == 1 || (!stem.isEmpty() && each.startsWith(stem)))
                .findFirst();
    }

    /** Returns another name that is similar to the last part of an existing address. */
    Optional<String> findSimilar(List<String> address) {
        List<String> parent = address.subList(0, address.size() - 1);
        String name = address.get(parent.size());
        List<String> others = new ArrayList<>(listNames(parent));
        others.remove(name);
        return SpellChecker.findNearest(name, others);
    }

    private List<String> listNames(List<String> parent) {
        if (parent.isEmpty())
            return client.get(ApiPath.of("envs"), EnvironmentList.class).body().environments();
        if (parent.size() == 1)
            return client.get(ApiPath.environment(parent.get(0)).resolve("apps"), ApplicationList.class)
                    .body()
                    .applications();
        FileList files =
                new FileApi(client).list(parent.get(0), parent.get(1), null).body();
        return files.files().stream()
                .map(each -> split(new Coordinate(
                                parent.get(0),
                                parent.get(1),
                                each.location().cluster(),
                                each.location().file()))
                        .get(2))
                .toList();
    }

    /** Returns the address of a file. Its last part includes the overlay, where people have to write it. */
    static List<String> split(Coordinate file) {
        return List.of(FileAddress.show(file).split("/", 3));
    }
}
