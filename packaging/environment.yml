# Everything that builds Maqueta on Linux and macOS, from conda-forge and without root:
#     micromamba create --yes --file packaging/environment.yml
#     micromamba run --name maqueta cmake --preset release
#     micromamba run --name maqueta cmake --build --preset release --target maqueta
# A Mac also needs Apple's SDK: xcode-select --install.
name: maqueta
channels: [conda-forge]
dependencies:
  - sel(linux): gxx >=16
  - sel(osx): clangxx >=22
  # The compiler alone has no program called ar, and CMake would look for the system's.
  - sel(linux): binutils
  - sel(osx): libcxx-devel >=22
  - cmake >=4.4
  - ninja
  - ccache
  - pkg-config
  # Qt 6.11 runs on macOS 13, which conda.cmake and the manual name. Qt 6.12 needs macOS 14.4.
  - qt6-main 6.11.*
  - qt6-charts 6.11.*
  - nlohmann_json
  - libboost-devel >=1.81
  - yaml
  - expat
  - zlib
  - libarchive
  - openssl >=3
  - re2
  - sel(linux): mimalloc
  - libvterm
  - giflib
  - ffmpeg
  # packaging/macos.sh draws the icon with the first, and fetches the fonts with the second's npm.
  - sel(osx): librsvg
  - sel(osx): nodejs >=26
