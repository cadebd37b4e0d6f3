// Runs before the console's scripts. It holds the request that sessionStorage names, until the test fails or passes it.
window.faults = (() => {
  const send = window.fetch.bind(window);
  const requests = [];
  let inProgress = 0;
  let decide;
  let outcome = new Promise((resolve) => (decide = resolve));

  window.fetch = async (url, options) => {
    // The fallback to a stale read is the same request, and a time range depends on the clock.
    const name = url.replace("/api/v1/", "").replace(/[?&](consistency|seconds|since)=[^&]*/g, "");
    requests.push({ name, signal: options.signal });
    if (name === sessionStorage.faultyRequest && (await outcome) === "fail")
      return Response.json({ code: "UNAVAILABLE", detail: "injected" }, { status: 503 });
    inProgress++;
    try {
      const response = await send(url, options);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      inProgress--;
    }
  };

  return {
    /** Returns the requests that the page has not cancelled. */
    requests: () => requests.filter(({ signal }) => !signal?.aborted).map(({ name }) => name),
    answer(next) {
      decide(next);
      outcome = next;
    },
    /** Returns each text of the page once no other request is in progress, except for loading and error messages. */
    async statements() {
      for (let quietFrames = 0; quietFrames < 4; quietFrames = inProgress ? 0 : quietFrames + 1)
        await new Promise(requestAnimationFrame);
      const texts = document.createTreeWalker(document.querySelector("main") ?? document.body, NodeFilter.SHOW_TEXT);
      const found = [];
      while (texts.nextNode())
        if (!texts.currentNode.parentElement.closest(".trouble, .waiting, [aria-busy=true], time, h1, .crumbs, select"))
          found.push(texts.currentNode.data.trim().replace(/[1-9]\d*/g, "N").replace(/[N0]+(:[N0]+)+/g, "N"));
      return found.filter(Boolean);
    },
  };
})();
