package dev.attune.services.instances.subscribe.routes;

import dev.attune.api.instances.EffectiveResponse;
import dev.attune.config.format.Document;
import dev.attune.config.format.Format;
import dev.attune.config.template.TemplateRenderer;
import dev.attune.model.AttuneException;
import dev.attune.model.Bytes;
import dev.attune.model.config.FileContent;
import dev.attune.model.config.InstanceSpec;
import dev.attune.model.config.MergedKeys;
import dev.attune.model.config.ProfileFiles;
import dev.attune.model.text.TextFile;
import dev.attune.services.base.memory.NodeLimits;
import dev.attune.services.files.secrets.Secrets;
import dev.attune.services.instances.subscribe.EffectiveFiles;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Renders the templates of an instance as its agent would. A secret in the template itself is always masked. */
final class TemplatePreviews {
    private TemplatePreviews() {}

    static List<EffectiveResponse.Template> render(EffectiveFiles found, InstanceSpec instance) {
        List<FileContent> templates = found.files().stream()
                .map(EffectiveFiles.EffectiveFile::content)
                .filter(file -> TemplateRenderer.isTemplate(file.file()))
                .toList();
        if (templates.isEmpty()) return List.of();
        List<EffectiveFiles.EffectiveFile> sources = listSources(found, instance);
        TemplateRenderer renderer = new TemplateRenderer(mergeKeys(sources), parse(sources), instance);
        return templates.stream().map(file -> render(renderer, file)).toList();
    }

    private static List<EffectiveFiles.EffectiveFile> listSources(EffectiveFiles found, InstanceSpec instance) {
        Map<String, EffectiveFiles.EffectiveFile> byName = new LinkedHashMap<>();
        found.files().forEach(file -> byName.put(file.content().file(), file));
        return ProfileFiles.selectForMerge(byName.keySet(), instance).stream()
                .filter(name -> !Format.isFixed(name))
                .map(byName::get)
                .toList();
    }

    private static List<Document> parse(List<EffectiveFiles.EffectiveFile> sources) {
        return sources.stream()
                .flatMap(file -> file.layers().stream())
                .filter(layer -> layer.keys() != null)
                .map(layer -> Document.of(layer, NodeLimits.parsing()))
                .toList();
    }

    private static Map<String, String> mergeKeys(List<EffectiveFiles.EffectiveFile> sources) {
        MergedKeys merged = new MergedKeys();
        for (EffectiveFiles.EffectiveFile file : sources) {
            Map<String, String> keys = new LinkedHashMap<>();
            file.keys().forEach(each -> keys.put(each.key(), each.value()));
            merged.add(keys);
        }
        return merged.keys();
    }

    private static EffectiveResponse.Template render(TemplateRenderer renderer, FileContent file) {
        try {
            Bytes masked = Bytes.utf8(Secrets.mask(TextFile.shown(file.text())));
            return new EffectiveResponse.Template(file.file(), renderer.render(file.file(), masked), null);
        } catch (AttuneException e) {
            return new EffectiveResponse.Template(file.file(), null, e.getMessage());
        }
    }
}
