# Serves the demo, or with "serve --empty" a real district. See docs/operating/container.md.
ARG BASE_IMAGE=python:3.14-slim-bookworm
FROM ${BASE_IMAGE}

# The http:// address of a mirror that holds the folders debian and debian-security.
ARG DEBIAN_MIRROR
RUN if [ -n "$DEBIAN_MIRROR" ]; then \
        sed -i "s|^URIs: http://[^/]*|URIs: ${DEBIAN_MIRROR%/}|" /etc/apt/sources.list.d/debian.sources; \
    fi

# Taizhang runs its own database server in the data folder, so the package is told not to create one.
RUN mkdir -p /etc/postgresql-common/createcluster.d \
    && echo "create_main_cluster = false" > /etc/postgresql-common/createcluster.d/taizhang.conf \
    && apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        ca-certificates fonts-noto-cjk postgresql tini \
    && rm -rf /var/lib/apt/lists/*

# pip reads this from the environment, and uses its own index without it.
ARG PIP_INDEX_URL
COPY requirements/base.txt /opt/requirements.txt
RUN python3 -m venv /opt/taizhang \
    && /opt/taizhang/bin/pip install --no-cache-dir --no-deps --require-hashes -r /opt/requirements.txt

COPY . /opt/source
RUN /opt/taizhang/bin/pip install --no-cache-dir --no-deps --no-build-isolation /opt/source \
    && useradd --uid 10001 --user-group --no-create-home --home-dir /var/lib/taizhang taizhang \
    && install -d -o taizhang -g taizhang -m 700 /var/lib/taizhang

ENV PATH=/opt/taizhang/bin:/usr/local/bin:/usr/bin:/bin
ENV TAIZHANG_HOME=/var/lib/taizhang
ENV TAIZHANG_CONTAINER=1
USER 10001:10001
VOLUME /var/lib/taizhang
EXPOSE 8000
ENTRYPOINT ["tini", "--", "taizhang"]
CMD ["serve"]
