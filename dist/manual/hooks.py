"""MkDocs hooks that turn the manual, which is written for a Git host, into a self-contained site."""

import html
import json
import logging
import posixpath
import re
from pathlib import Path
from urllib.parse import unquote, urljoin, urlsplit

from mkdocs.structure.files import File
from mkdocs.utils import warning_filter

ROOT = Path(__file__).resolve().parents[2]
LINK = re.compile(r"\[([^\]]*)\]\(([^)\s#:]+)(#[^)\s]*)?\)")
FENCE = re.compile(r"(?ms)^```(\w*)(?: ([^\n]+))?\n(.*?)^```$")

# In search results, these pages would push the guides down.
NOT_SEARCHED = re.compile(r"$|#|internals/decisions/.|repository/changelog/")

# With `strict`, a warning fails the build.
log = logging.getLogger("mkdocs.hooks")
log.addFilter(warning_filter)

def find_site_path(source):
    """Returns the path in the site of a file in the repository."""
    path = source.relative_to(ROOT).as_posix()
    return path.removeprefix("docs/") if path.startswith("docs/") else "repository/" + path.lower()

def on_config(config):
    """Takes the navigation from the index: a tab for each `##`, a group for each `###`, and their links as pages."""
    config.nav = [{"Home": "README.md"}]
    pages = tab = []
    for line in (ROOT / "docs/README.md").read_text("utf-8").splitlines():
        if line.startswith("## "):
            pages = tab = []
            config.nav.append({line[3:]: tab})
        elif line.startswith("### "):
            pages = []
            tab.append({line[4:]: pages})
        elif line.startswith("* ") and (link := LINK.match(line, 2)):
            pages.append({link[1]: find_site_path((ROOT / "docs" / link[2]).resolve())})
    # A reading list is numbered, and gets no tab.
    config.nav = [tab for tab in config.nav if all(tab.values())]

def on_files(files, config):
    """Adds the files outside docs/ that a page links to, such as the changelog."""
    pending = list(files.documentation_pages())
    while pending:
        page = Path(pending.pop().abs_src_path)
        for link in LINK.finditer(page.read_text("utf-8")):
            source = (page.parent / link[2]).resolve()
            if not source.is_file() or find_site_path(source) in files:
                continue
            file = File(find_site_path(source), config.docs_dir, config.site_dir, config.use_directory_urls)
            file.abs_src_path = str(source)
            files.append(file)
            if file.is_documentation_page():
                pending.append(file)

def on_page_markdown(markdown, page, **_):
    def rewrite_link(link):
        source = (Path(page.file.abs_src_path).parent / link[2]).resolve()
        if source.is_dir():
            return link[1]
        if not source.is_file():
            return link[0]
        path = posixpath.relpath(find_site_path(source), posixpath.dirname(page.file.src_uri) or ".")
        return f"[{link[1]}]({path}{link[3] or ''})"

    def rewrite_fence(fence):
        language, name, content = fence.groups()
        follows_commands = re.search(r"(?:\n {4}.*|\n```)\n\n$", fence.string[max(0, fence.start() - 400) : fence.start()])
        if name:
            return f'```{language} title="{name}"\n{content}```'
        return f"```{{.text .output}}\n{content}```" if language == "text" and follows_commands else fence[0]

    return LINK.sub(rewrite_link, FENCE.sub(rewrite_fence, markdown))

def on_page_content(content, **_):
    """In a table, a Git host shows `\\|` in code as `|`."""
    return re.sub(r"<td.*?</td>", lambda cell: cell[0].replace("\\|", "|"), content)

def on_post_build(config):
    site = Path(config.site_dir)
    path = site / "search/search_index.json"
    index = json.loads(path.read_text("utf-8"))
    index["docs"] = [entry for entry in index["docs"] if not NOT_SEARCHED.match(entry["location"])]
    path.write_text(json.dumps(index), "utf-8")
    check_links(site, config.site_url)

def check_links(site, site_url):
    """Checks every link and anchor of the generated pages, and that they load nothing from another host."""
    pages = {"/" + path.relative_to(site).as_posix(): path.read_text("utf-8") for path in site.rglob("index.html")}
    for name, content in pages.items():
        for tag, address in re.findall(r'<(\w+)\s[^>]*?\b(?:href|src)="([^"]*)"', content):
            url = urlsplit(urljoin(name, html.unescape(address)))
            if url.scheme or url.netloc:
                if tag != "a" and not address.startswith(site_url or "data:"):
                    log.warning("%s loads %s from another host", name, address)
                continue
            path = unquote(url.path) + ("index.html" if url.path.endswith("/") else "")
            if not (site / path[1:]).is_file():
                log.warning("%s has a broken link: %s", name, address)
            elif url.fragment and f'id="{unquote(url.fragment)}"' not in pages.get(path, ""):
                log.warning("%s links to a missing anchor: %s", name, address)
